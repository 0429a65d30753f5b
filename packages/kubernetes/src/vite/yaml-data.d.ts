declare module '*.yaml?data' {
  const data: any
  export default data
}
