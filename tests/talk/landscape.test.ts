import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { LANDSCAPE } from '../../talk/components/illustrations/landscape-layers.ts'
import { CERTIFIED_OFFERINGS } from '../../talk/components/illustrations/who-runs-what.ts'

const root = join(import.meta.dirname, '../..')

interface Project {
  name: string
  maturity: string
  accepted: string
  graduated?: string
}
interface Landscape {
  source: string
  items: number
  maturity: Record<'graduated' | 'incubating' | 'sandbox' | 'archived', number>
  categories: { name: string; items: number; subcategories: { projects: Project[] }[] }[]
  certifiedKubernetes: Record<'Distribution' | 'Hosted' | 'Installer', string[]>
}

const landscape = JSON.parse(readFileSync(join(root, 'talk/article/landscape.json'), 'utf8')) as Landscape
const projects = landscape.categories.flatMap(({ subcategories }) => subcategories.flatMap(sub => sub.projects))

function readArticle(language: string): string {
  return readFileSync(join(root, `talk/article/introducing-kubernetes-architecture.${language}.md`), 'utf8')
    .replace(/(?<=\d)[\u202F,](?=\d{3})/g, '')
    .replace(/[\u00A0\u202F]/g, ' ')
}

function getGraduationYear(name: string): number {
  return Number(projects.find(project => project.name.toLowerCase() === name)?.graduated?.slice(0, 4))
}

describe('talk/article/landscape.json', () => {
  it('names its source and its date', () => {
    expect(landscape.source).toMatch(/cncf\/landscape.*\d{4}-\d\d-\d\d/)
  })

  it('has the figures that the slides show', () => {
    const { Distribution, Hosted, Installer } = landscape.certifiedKubernetes
    expect(CERTIFIED_OFFERINGS).toEqual({
      managed: Hosted.length,
      distribution: Distribution.length,
      installer: Installer.length,
    })
    expect(landscape.maturity).toMatchObject(LANDSCAPE.maturity)
  })

  it('lists the slide’s projects as graduated', () => {
    const graduated = projects.filter(({ maturity }) => maturity === 'graduated')
    expect(graduated.map(({ name }) => name)).toEqual(expect.arrayContaining(LANDSCAPE.projects))
  })

  it.each(['app definition', 'runtime', 'provisioning', 'observability'])('has the article’s examples of %s', key => {
    const section = readArticle('en').split('Other graduated projects')[1]!
    const projects = section.split(`${key} (`)[1]!.split(')')[0]!.split(', ')
    const graduated = landscape.categories
      .find(({ name }) => name.toLowerCase().startsWith(key))!
      .subcategories.flatMap(sub => sub.projects)
      .filter(({ maturity }) => maturity === 'graduated')
    expect(graduated.map(({ name }) => name)).toEqual(expect.arrayContaining(projects))
  })

  it('lists a certified offering of each vendor in the article’s two cases', () => {
    const certified = Object.values(landscape.certifiedKubernetes).flat().join('\n')
    for (const name of ['OVH Managed', 'Platform9', 'Red Hat OpenShift', 'VMware Tanzu Kubernetes Grid', 'Rancher'])
      expect(certified).toContain(name)
  })

  it('has maturity counts that match its project lists', () => {
    for (const maturity of ['graduated', 'incubating'] as const) {
      expect(new Set(projects.filter(project => project.maturity === maturity).map(({ name }) => name)).size).toBe(
        landscape.maturity[maturity],
      )
    }
  })
})

describe.each(['en', 'fr'])('figures of the article (%s)', language => {
  const text = readArticle(language)
  const { Distribution, Hosted, Installer } = landscape.certifiedKubernetes

  it('match the landscape counts', () => {
    const { graduated, incubating, sandbox } = landscape.maturity
    for (const figure of [landscape.items, graduated + incubating + sandbox, ...Object.values(landscape.maturity)])
      expect(text).toMatch(new RegExp(`\\b${figure}\\b`))
  })

  it('match the counts of certified offerings', () => {
    expect(text).toContain(`| ${Hosted.length} |`)
    expect(text).toContain(`| ${Distribution.length} |`)
    expect(text).toContain(`| ${Installer.length} |`)
    expect(text).toMatch(new RegExp(`\\b${Hosted.length + Distribution.length + Installer.length}\\b`))
  })

  it('list only certified offerings, each in the right row', () => {
    const short: Record<string, string> = {
      GKE: 'Google Kubernetes Engine (GKE)',
      EKS: '(EKS)',
      AKS: '(AKS)',
      OpenShift: 'Red Hat OpenShift',
    }
    const certified = [Hosted, Distribution, Installer]
    const rows = text.match(/^\| [^|]+ \| \d+ \| [^|]+ \|$/gm) ?? []
    expect(rows.length).toBe(3)
    rows.forEach((row, kind) => {
      const names = certified[kind] ?? []
      for (const known of [
        'GKE',
        'EKS',
        'AKS',
        'OVH Managed Kubernetes',
        'Kapsule',
        'OpenShift',
        'RKE2',
        'k3s',
        'Canonical Kubernetes',
        'Talos Linux',
        'Kubespray',
        'kOps',
        'Gardener',
        'KubeOne',
        'kind',
      ]) {
        if (row.includes(known))
          expect(
            names.some(name => name.includes(short[known] ?? known)),
            `${known} in ${row}`,
          ).toBe(true)
      }
    })
  })

  it('match the graduation years', () => {
    expect(text).toContain(
      `Kubernetes ${language === 'en' ? 'itself' : 'lui-même'} (${getGraduationYear('kubernetes')})`,
    )
    expect(text).toMatch(
      new RegExp(
        `CoreDNS (?:and|et) containerd \\(${getGraduationYear('coredns')}\\), etcd \\(${getGraduationYear('etcd')}\\)`,
      ),
    )
    expect(getGraduationYear('containerd')).toBe(getGraduationYear('coredns'))
    for (const name of ['kyverno', 'opentelemetry', 'kubeflow']) expect(getGraduationYear(name), name).toBe(2026)
  })
})
