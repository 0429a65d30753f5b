import { defineRoutesSetup } from '@slidev/types'

// Slidev's clicker page needs the sync that Podium replaces, and would take the URL of a slide titled "Clicker". On a
// phone, presenter mode is the remote control.
export default defineRoutesSetup(routes => routes.filter(({ name }) => name !== 'clicker'))
