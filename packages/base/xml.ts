/** Parses SVG and the parts of Office files. Browsers load it too. */
export { isElement, isText, parseXml, XmlError } from './src/parse-xml.ts'
