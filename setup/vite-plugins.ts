import { createSetup } from '../bin/load.js'

export default createSetup('vite-plugins')
