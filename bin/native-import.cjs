// jiti rewrites `import()` in the files that it compiles, but not in one that Node's own `require` loads.
module.exports = url => import(url)
