#!/usr/bin/env node
import process from 'node:process'
import { ensureInstalled } from './ensure-installed.js'
import { cacheFolder, enableCompileCache, isPackage, load } from './load.js'
import { getOldNodeNotice } from './old-node.js'

if (!isPackage) ensureInstalled()

const notice = getOldNodeNotice(process.versions.node, cacheFolder)
if (notice) console.error(notice)
enableCompileCache()
void load('src/cli/podium.ts')
