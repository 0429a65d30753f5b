/** Runs in the page in which Mermaid lays a diagram out. */
import './src/mermaid/page/index.ts'
