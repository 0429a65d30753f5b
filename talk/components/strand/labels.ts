import type { Language } from '#kubernetes/drawing'
import { getMessages } from '#kubernetes/drawing'

export interface StrandLabels {
  api: string[]
  controllers: string
  scheduler: string
  wants: string
  noNode: string
  remembers: string
  rule: string
  visitor: string
  born: string
  died: string
}

export function getStrandLabels(language: Language): StrandLabels {
  const t = getMessages('illustrations.cluster-overview', language)
  return {
    api: t('api-server').split('\n'),
    controllers: t('controllers'),
    scheduler: t('scheduler'),
    wants: t('desired'),
    noNode: t('no-node'),
    remembers: t('etcd'),
    rule: t('kernel-rule'),
    visitor: t('visitor'),
    born: t('born'),
    died: t('died'),
  }
}
