#!/usr/bin/env node
import process from 'node:process'
import { cacheFolder, enableCompileCache, load } from './load.js'
import { getOldNodeNotice } from './old-node.js'

const notice = getOldNodeNotice(process.versions.node, cacheFolder)
if (notice) console.error(notice)
enableCompileCache()
void load('src/cli/podium.ts')
