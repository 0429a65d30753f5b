/** `#web-manifest` in a browser. */
export { default } from '../../../snippets/web.yaml?raw'
