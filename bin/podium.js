#!/usr/bin/env node
import process from 'node:process'
import { cacheFolder, enableCompileCache, isPackage, load } from './load.js'
import { getOldNodeNotice } from './old-node.js'

if (!isPackage) {
  // eslint-disable-next-line antfu/no-top-level-await -- everything below uses node_modules
  const { ensureInstalled } = await import('../scripts/ensure-installed.js')
  ensureInstalled()
}

const notice = getOldNodeNotice(process.versions.node, cacheFolder)
if (notice) console.error(notice)
enableCompileCache()
void load('src/cli/podium.ts')
