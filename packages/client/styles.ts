/** The styles of slides in a page without Slidev, in the order in which Slidev loads them. */
import './src/renderer/slidev-base.css'
import './src/slidev/styles/index.ts'
