/**
 * The simulated image registries: known images, their sizes, and the errors for failed pulls.
 * Models distribution/reference (name parsing) and containerd's core/remotes/docker/resolver.go (errors)
 */
import type { ImageBehavior } from './simulate-program.ts'

const MB = 1_000_000

/** A repository and its tags. `size` is the compressed size in bytes, as shown in the Pulled event. */
interface Repository {
  tags: RegExp
  size: number
  image: ImageBehavior
}

const variants = 'alpine|slim|bookworm|bullseye|buster|trixie|jammy|noble|perl|management|musl|glibc|uclibc'

/**
 * Builds the tag pattern for a list of releases. `1.21-37` matches 1.21 to 1.37 with any patch, `1.14.2` matches 1.14
 * up to patch 2, and `17` matches 17 and 17.1.
 */
function createTagPattern(list: string): RegExp {
  const patterns = list.split(' ').flatMap(release => {
    const [major = '', minor, patch] = release.split('.')
    if (minor === undefined) return [`${major}(?:\\.\\d{1,2})?`]
    const [first = '', last = first] = minor.split('-')
    const minors = Array.from({ length: Number(last) - Number(first) + 1 }, (_, n) => Number(first) + n)
    const patches =
      patch === undefined ? '\\d{1,2}' : `(?:${Array.from({ length: Number(patch) + 1 }, (_, n) => n).join('|')})`
    return [major, `${major}\\.(?:${minors.join('|')})(?:\\.${patches})?`]
  })
  return new RegExp(
    `^(?:(?:latest|stable|mainline|${variants})|(?:${[...new Set(patterns)].join('|')})(?:-(?:${variants})[\\d.]*)*)$`,
  )
}

const shell: ImageBehavior = { shell: true }

/** Describes a server image by its port and an excerpt of its real startup log. */
function createServerImage(port: number, ...output: string[]): ImageBehavior {
  return { listens: [port], says: output, endsAfter: 100 }
}

const bootcamp: ImageBehavior = {
  ...createServerImage(8080, 'Kubernetes Bootcamp App Started At: 2026-11-22 | Running On: ', ''),
  shell: true,
  site: 'bootcamp',
}

const nginx: ImageBehavior = {
  ...createServerImage(
    80,
    '/docker-entrypoint.sh: Configuration complete; ready for start up',
    '[notice] 1#1: using the "epoll" event method',
    '[notice] 1#1: start worker processes',
  ),
  shell: true,
  runs: ['nginx', 'nginx-debug'],
  site: 'nginx',
}

const repositories: Readonly<Record<string, Repository>> = {
  'docker.io/library/nginx': {
    tags: createTagPattern(
      '1.7.12 1.8.1 1.9.15 1.10.3 1.11.13 1.12.2 1.13.12 1.14.2 1.15.12 1.16.1 1.17.10 ' +
        '1.18.0 1.19.10 1.20.2 1.21.6 1.22.1 1.23.4 1.24.0 1.25.5 1.26.3 1.27.5 1.28-29',
    ),
    size: 72_188_133,
    image: nginx,
  },
  'docker.io/library/httpd': {
    tags: createTagPattern('2.2 2.4'),
    size: 45 * MB,
    image: {
      ...createServerImage(80, "AH00094: Command line: 'httpd -D FOREGROUND'"),
      shell: true,
      runs: ['httpd', 'httpd-foreground'],
      site: 'httpd',
      workingDir: '/usr/local/apache2',
    },
  },
  'docker.io/library/redis': {
    tags: createTagPattern('2.6 2.8 3.0 3.2 4.0 5.0 6.0 6.2 7.0 7.2 7.4 8.0 8.2 8.4'),
    size: 52 * MB,
    image: { ...createServerImage(6379, '* Ready to accept connections tcp'), shell: true, runs: ['redis-server'] },
  },
  'docker.io/library/memcached': {
    tags: createTagPattern('1.4-6'),
    size: 31 * MB,
    image: { ...createServerImage(11211), shell: true, runs: ['memcached'] },
  },
  'docker.io/library/rabbitmq': {
    tags: createTagPattern('3.6-13 4.0-2'),
    size: 107 * MB,
    image: {
      ...createServerImage(5672, 'Server startup complete; 0 plugins started.'),
      startsAfter: 5_000,
      shell: true,
      runs: ['rabbitmq-server'],
    },
  },
  'docker.io/library/mongo': {
    tags: createTagPattern('3.0 3.2 3.4 3.6 4.0 4.2 4.4 5.0 6.0 7.0 8.0 8.2'),
    size: 282 * MB,
    image: {
      ...createServerImage(27017, 'Waiting for connections'),
      startsAfter: 1_000,
      shell: true,
      runs: ['mongod'],
    },
  },
  'docker.io/library/postgres': {
    tags: createTagPattern('9.0-6 10 11 12 13 14 15 16 17 18'),
    size: 161 * MB,
    image: {
      ...createServerImage(5432, 'LOG:  database system is ready to accept connections'),
      startsAfter: 1_500,
      shell: true,
      runs: ['postgres'],
      needs: {
        variables: ['POSTGRES_PASSWORD', 'POSTGRES_HOST_AUTH_METHOD'],
        says: [
          'Error: Database is uninitialized and superuser password is not specified.',
          '       You must specify POSTGRES_PASSWORD to a non-empty value for the',
          '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".',
        ],
      },
    },
  },
  'docker.io/library/mysql': {
    tags: createTagPattern('5.5-7 8.0-4 9.0-5'),
    size: 267 * MB,
    image: {
      ...createServerImage(3306, '[Server] /usr/sbin/mysqld: ready for connections.'),
      startsAfter: 6_000,
      shell: true,
      runs: ['mysqld'],
      needs: {
        variables: ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD'],
        says: [
          '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified',
          '    You need to specify one of the following as an environment variable:',
          '    - MYSQL_ROOT_PASSWORD',
          '    - MYSQL_ALLOW_EMPTY_PASSWORD',
          '    - MYSQL_RANDOM_ROOT_PASSWORD',
        ],
      },
    },
  },
  'docker.io/library/busybox': { tags: createTagPattern('1.21-37'), size: 2_224_358, image: shell },
  'docker.io/library/alpine': { tags: createTagPattern('2.6-7 3.1-23'), size: 3_800_000, image: shell },
  'docker.io/library/debian': {
    tags: /^(?:latest|stable|bookworm|trixie|1[0-3])(?:-slim)?$/,
    size: 48 * MB,
    image: shell,
  },
  'docker.io/library/ubuntu': { tags: /^(?:latest|jammy|noble|2[0-6]\.(?:04|10))$/, size: 29 * MB, image: shell },
  'docker.io/library/hello-world': {
    tags: /^(?:latest|linux)$/,
    size: 10_072,
    image: {
      says: ['', 'Hello from Docker!', 'This message shows that your installation appears to be working correctly.'],
      exits: { after: 20, code: 0 },
    },
  },
  'docker.io/library/bash': {
    tags: /^(?:latest|devel|[3-5](?:\.\d+){0,2})(?:-alpine[\d.]*)?$/,
    size: 6_000_000,
    image: shell,
  },
  'docker.io/curlimages/curl': {
    tags: /^(?:latest|[78]\.\d+\.\d+)$/,
    size: 9_500_000,
    image: { shell: true, entry: 'curl' },
  },
  'docker.io/radial/busyboxplus': { tags: /^(?:latest|base|curl|git)$/, size: 4_600_000, image: shell },
  'docker.io/nicolaka/netshoot': { tags: /^(?:latest|v0\.\d+)$/, size: 200 * MB, image: shell },
  'registry.k8s.io/e2e-test-images/jessie-dnsutils': { tags: /^1\.\d$/, size: 112 * MB, image: shell },
  'docker.io/traefik/whoami': {
    tags: /^(?:latest|v1\.\d+(?:\.\d+)?)$/,
    size: 2_900_000,
    image: { ...createServerImage(80, 'Starting up on port 80'), site: 'whoami' },
  },
  'docker.io/hashicorp/http-echo': {
    tags: /^(?:latest|(?:0|1)\.\d+(?:\.\d+)?)$/,
    size: 3_100_000,
    image: { ...createServerImage(5678, '[INFO] server is listening on :5678'), site: 'http-echo' },
  },
  'registry.k8s.io/hpa-example': {
    tags: /^latest$/,
    size: 158 * MB,
    image: {
      ...createServerImage(80, "AH00094: Command line: 'apache2 -D FOREGROUND'"),
      shell: true,
      site: 'hpa-example',
    },
  },
  'registry.k8s.io/nginx-slim': { tags: /^0\.\d+$/, size: 40 * MB, image: nginx },
  'registry.k8s.io/pause': { tags: /^3\.\d+(?:\.\d+)?$/, size: 318_731, image: { endsAfter: 10 } },
  'registry.k8s.io/e2e-test-images/agnhost': {
    tags: /^2\.[1-5]?\d(?:\.\d+)?$/,
    size: 52 * MB,
    image: {
      endsAfter: 10,
      says: ['Paused'],
      shell: true,
      runs: ['agnhost'],
      modes: {
        'pause': { endsAfter: 10, says: ['Paused'] },
        'netexec': { ...createServerImage(8080, 'Started HTTP server on port 8080'), site: 'netexec' },
        'serve-hostname': { ...createServerImage(9376, 'Serving on port 9376.'), site: 'hostname' },
        'liveness': { ...createServerImage(8080), site: 'liveness' },
        'test-webserver': createServerImage(80),
      },
    },
  },
  'registry.k8s.io/busybox': { tags: createTagPattern('1.24-27'), size: 2_000_000, image: shell },
  'registry.k8s.io/coredns/coredns': {
    tags: /^v1\.\d+\.\d+$/,
    size: 22 * MB,
    image: {
      ...createServerImage(53, '.:53', 'CoreDNS-1.13.1'),
      listens: [53, 8080, 8181, 9153],
      paths: ['/health', '/ready', '/metrics'],
    },
  },
  'gcr.io/google-samples/hello-app': {
    tags: /^[12]\.0$/,
    size: 12 * MB,
    image: { ...createServerImage(8080, 'Server listening on port 8080'), site: 'hello-app' },
  },
  'gcr.io/google-samples/kubernetes-bootcamp': { tags: /^v[12]$/, size: 83 * MB, image: bootcamp },
  'docker.io/jocatalin/kubernetes-bootcamp': { tags: /^(?:latest|v[12])$/, size: 83 * MB, image: bootcamp },
  'docker.io/library/perl': {
    tags: createTagPattern('5.8-42'),
    size: 370 * MB,
    image: {
      shell: true,
      runs: ['perl'],
      says: ['not modelled: what this program prints'],
      exits: { after: 3_000, code: 0 },
    },
  },
}

/** Docker Official Images. Any other name without a slash is treated as a typo. */
const officialImages = new Set(
  `adminer aerospike almalinux amazoncorretto amazonlinux arangodb archlinux backdrop bash bonita
  buildpack-deps caddy cassandra centos chronograf cirros clickhouse clojure composer consul couchbase couchdb crate
  dart docker drupal eclipse-mosquitto eclipse-temurin elasticsearch elixir emqx erlang fedora flink fluentd gcc ghost
  golang gradle groovy haproxy haskell influxdb jetty joomla jruby julia kapacitor kibana kong krakend liquibase
  logstash mariadb matomo maven mediawiki mongo-express mono nats neo4j nextcloud node odoo open-liberty openjdk
  oraclelinux orientdb percona php phpmyadmin plone pypy python r-base redmine registry rethinkdb rocket.chat rockylinux
  ros ruby rust sapmachine solr sonarqube spark storm swift telegraf tomcat tomee traefik unit varnish vault
  websphere-liberty wordpress xwiki yourls znc zookeeper`.split(/\s+/),
)

/** The fallback for images that aren't in the catalogue. */
const plainServer: ImageBehavior = {
  ...createServerImage(
    80,
    'This image is not known to the simulation: ' +
      'a plain server answers on the ports that the container declares, or on 80 and 8080',
  ),
  listens: [80, 8080],
  shell: true,
  plain: true,
}

/** Normalizes an image name: `nginx` is `docker.io/library/nginx:latest`. Returns undefined if it is invalid. */
export function parseImageReference(image: string): { repository: string; tag: string; full: string } | undefined {
  const match =
    /^((?:[\w.-]+(?::\d+)?\/)?(?:[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*\/)*[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)(?::(\w[\w.-]{0,127}))?(?:@(sha256:[0-9a-f]{64}))?$/.exec(
      image,
    )
  if (!match) return undefined
  const [, name = '', tag, digest] = match
  const [first = '', ...rest] = name.split('/')
  const hasHost = rest.length > 0 && (/[.:]/.test(first) || first === 'localhost')
  const repository = hasHost ? name : `docker.io/${rest.length ? '' : 'library/'}${name}`
  return {
    repository,
    tag: tag ?? (digest ? '' : 'latest'),
    full: `${repository}${tag || !digest ? `:${tag ?? 'latest'}` : ''}${digest ? `@${digest}` : ''}`,
  }
}

/** An image found in a registry. `id` is its image ID on the node after the pull. */
export interface KnownImage {
  name: string
  id: string
  size: number
  image: ImageBehavior
}

/** Hashes a text to 64 hex digits that look like a SHA-256 digest. Not cryptographic. */
export function createFakeDigest(text: string): string {
  let digits = ''
  for (let part = 0; part < 8; part++) {
    let hash = 0x811c9dc5 ^ part
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
    hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d)
    digits += ((hash ^ (hash >>> 13)) >>> 0).toString(16).padStart(8, '0')
  }
  return digits
}

/** Extra images by full name, such as `registry.example.com/web:2`. */
export type CustomImages = Readonly<Record<string, { size: number; image: ImageBehavior }>>

/** Looks up an image. Returns it, or the error that containerd reports for the pull. */
export function findImage(image: string, customImages: CustomImages = {}): KnownImage | { error: string } {
  const { repository, tag, full } = parseImageReference(image)!
  const found = customImages[full] ?? customImages[image] ?? repositories[repository]
  const { tags } = (found ?? {}) as Partial<Repository>
  if (found && (!tags || tag === '' || tags.test(tag)))
    return { name: full, id: `${repository}@sha256:${createFakeDigest(full)}`, size: found.size, image: found.image }
  const [host = '', ...path] = repository.split('/')
  const createPullError = (code: string, reason: string) => ({
    error:
      `rpc error: code = ${code} desc = failed to pull and unpack image "${full}": ` +
      `failed to resolve reference "${full}": ${reason}`,
  })
  if (found) return createPullError('NotFound', `${full}: not found`)
  // The .invalid domain is reserved and never resolves.
  if (host.replace(/:\d+$/, '').endsWith('.invalid'))
    return createPullError(
      'Unknown',
      `failed to do request: Head "https://${host}/v2/${path.join('/')}/manifests/${tag}": dial tcp: lookup ${host.replace(/:\d+$/, '')}: no such host`,
    )
  if (host === 'docker.io' && path[0] === 'library' && !officialImages.has(path[1]!)) {
    return createPullError(
      'Unknown',
      'pull access denied, repository does not exist or may require authorization: ' +
        'server message: insufficient_scope: authorization failed',
    )
  }
  return { name: full, id: `${repository}@sha256:${createFakeDigest(full)}`, size: 50 * MB, image: plainServer }
}

/** Whether the simulator imitates an image's program. A plain web server stands in for any other. */
export function isKnownImage(image: string): boolean {
  const found = parseImageReference(image) && findImage(image)
  return !found || 'error' in found || !found.image.plain
}

/** Lists the programs, modes and variables that decide what a known image does. */
export function listImageWords(): string[] {
  return Object.values(repositories).flatMap(({ image: { runs = [], modes = {}, needs } }) => [
    ...runs,
    ...Object.keys(modes),
    ...(needs?.variables ?? []),
  ])
}
