// What the supplied images stand for. It's separate from their programs in `cluster/runtime/images/`,
// because the apiserver warns about the differences and can't import the runtime.
import { imageName, imagePublisher } from '#kubernetes-logic';

/** A real image, and how much of it the course's substitute understands. */
export interface OriginalImage {
  /** The same names as the substitute's. */
  readonly names: readonly string[];
  /** Who publishes it, other than the `commonPublishers`. */
  readonly publishers?: readonly string[];
  /** The tags that the substitute imitates. By default, a tag is only a version, and any will do. */
  readonly tags?: RegExp;
  /** The flags that it understands. Undefined if it passes them all to a program on the host. */
  readonly flags?: readonly string[];
  /** If its program has subcommands, the ones whose flags are listed. */
  readonly subcommands?: readonly string[];
  /** Matches the real image's environment variables that it ignores, as `NAME=value`. */
  readonly ignoredEnv?: RegExp;
  /** Matches the paths where only the real image reads configuration. */
  readonly ignoredMounts?: RegExp;
}

/** Docker's official images, Kubernetes' samples, and well-known copies and rebuilds of both. */
const commonPublishers = [
  ...['', 'library', 'amd64', 'arm64v8', 'bitnami', 'chainguard', 'kubernetes'],
  ...['e2e-test-images', 'kubernetes-e2e-test-images', 'k8s-minikube', 'mirrorgooglecontainers'],
  ...['google-samples', 'google_samples', 'google-containers', 'google_containers', 'gke'],
];

const nginxFlags = ['c', 'g', 't', 'T', 'v', 'V'];

/** The course's own images, such as `web`, have no original and aren't listed. */
export const originalImages: readonly OriginalImage[] = [
  { names: ['nginxdemos/hello'], flags: [] },
  {
    names: ['nginx', 'nginx-slim', 'nginx-unprivileged', 'nginxhttps', 'nautilus', 'kitten'],
    publishers: ['nginx', 'nginxinc', 'bprashanth', 'ymqytw'],
    flags: nginxFlags,
    ignoredEnv: /^NGINX_(ENVSUBST_|ENTRYPOINT_(?!QUIET_LOGS))/,
    ignoredMounts: /^\/docker-entrypoint\.d(\/|$)/,
  },
  {
    names: ['bitnami/nginx'],
    flags: nginxFlags,
    ignoredEnv: /^NGINX_(ENABLE_|WORKER_PROCESSES)/,
  },
  {
    names: ['httpd', 'apache'],
    flags: ['v', 'D', 'DFOREGROUND'],
    ignoredMounts: /^(\/usr\/local\/apache2\/conf|\/opt\/bitnami\/apache\/conf|\/vhosts)(\/|$)/,
  },
  {
    names: ['echoserver', 'echo-server', 'goproxy'],
    publishers: ['jmalloc', 'kicbase'],
    flags: [],
    ignoredEnv: /^(PORT=(?!8080$)|LOG_HTTP_|SEND_SERVER_HOSTNAME=|SEND_HEADER_)/,
  },
  { names: ['ealen/echo-server'], flags: [], ignoredEnv: /^(ENABLE|LOGS)__/ },
  { names: ['hello-app'], flags: [], ignoredEnv: /^PORT=(?!8080$)/ },
  {
    names: [
      ...['node-hello', 'hello-go-gke', 'hello-frontend', 'serve_hostname', 'hpa-example'],
      ...['gb-frontend', 'nonewprivs', 'pause', 'hello-world'],
    ],
    flags: [],
  },
  { names: ['kubernetes-bootcamp'], publishers: ['jocatalin'], flags: [] },
  {
    names: ['agnhost'],
    subcommands: [
      'netexec',
      'serve-hostname',
      'test-webserver',
      'liveness',
      'grpc-health-checking',
    ],
    flags: [
      ...['port', 'http-port', 'udp-port', 'http', 'tls-cert-file', 'tls-private-key-file'],
      ...['service', 'delay-unhealthy-sec'],
    ],
  },
  {
    names: ['stress'],
    publishers: ['polinux', 'progrium', 'vish'],
    flags: [
      ...['cpu', 'c', 'cpus', 'timeout', 't', 'verbose', 'v', 'quiet', 'q', 'logtostderr'],
      ...['vm', 'm', 'vm-bytes', 'vm-hang', 'vm-keep', 'mem-total'],
    ],
  },
  { names: ['simpleapp'], publishers: ['dgkanatsios'], tags: /^(latest|2\.0)$/, flags: [] },
  { names: ['nodejs-hello-world'], publishers: ['bmuschko'], flags: [] },
  {
    names: ['http-echo'],
    publishers: ['hashicorp'],
    flags: ['listen', 'text'],
    ignoredEnv: /^ECHO_TEXT=/,
  },
  {
    names: ['whoami'],
    publishers: ['traefik', 'containous'],
    flags: ['port'],
    ignoredEnv: /^WHOAMI_(NAME=|PORT_NUMBER=(?!80$))/,
  },
  {
    names: ['webapp-color'],
    publishers: ['kodekloud', 'mmumshad'],
    tags: /^latest$/,
    flags: ['color'],
  },
  { names: ['kuard', 'kuard-amd64'], publishers: ['kuar-demo'], flags: [] },
  { names: ['kubia'], publishers: ['luksa'], tags: /^(latest|v1)$/, flags: [] },
  {
    names: ['kiada'],
    publishers: ['luksa'],
    flags: [],
    ignoredEnv: /^(INITIAL_STATUS_MESSAGE=|(QUOTE|QUIZ)_URL|(POD|NODE)_(NAME|IP)=)/,
  },
  {
    names: ['k8sbook', 'getting-started-k8s'],
    publishers: ['nigelpoulton'],
    tags: /^(latest$|\d|text-|shield-|hydra-)/,
    flags: [],
  },
  {
    names: ['podinfo'],
    publishers: ['stefanprodan'],
    flags: [
      ...['port', 'port-metrics', 'prefix', 'unhealthy', 'unready'],
      ...['ui-color', 'ui-logo', 'ui-message'],
    ],
    ignoredEnv: /^PODINFO_(?!UI_(COLOR|LOGO|MESSAGE)=)/,
  },
  {
    names: ['hello-kubernetes'],
    publishers: ['paulbouwer'],
    flags: [],
    ignoredEnv: /^(MESSAGE=|PORT=(?!8080$)|\w*PATH_PREFIX=.)/,
  },
  {
    names: ['fluentd'],
    publishers: ['fluent', 'fluentd_elasticsearch'],
    flags: [],
    ignoredEnv: /^FLUENTD?_/,
    ignoredMounts: /^(\/fluentd\/etc|\/etc\/fluentd?(-config)?)(\/|$)/,
  },
  { names: ['netshoot'], publishers: ['nicolaka'] },
  { names: ['network-multitool'], publishers: ['praqma', 'wbitt'], ignoredEnv: /^HTTPS?_PORT=/ },
  { names: ['dnsutils', 'jessie-dnsutils'], publishers: ['tutum'] },
  { names: ['ch03-sleep'], publishers: ['kiamol'] },
  { names: ['busybox', 'busyboxplus'], publishers: ['radial', 'prometheus', 'quay'] },
  { names: ['alpine', 'debian', 'bash', 'perl', 'node'] },
  ...['ubuntu', 'fedora', 'centos', 'rockylinux', 'amazonlinux', 'valkey'].map((name) => ({
    names: [name],
    publishers: [name],
  })),
  { names: ['python'], tags: /^(?!2)/ },
  { names: ['curl'], publishers: ['curlimages', 'curl', 'appropriate', 'alpine'] },
  { names: ['kubectl'], publishers: ['rancher', 'alpine'] },
  { names: ['redis', 'gb-redis-follower', 'postgres', 'mysql', 'mariadb'] },
];

/** Finds a reference's entry. A name with a publisher takes precedence over the bare name. */
export function findByImageName<Entry extends { readonly names: readonly string[] }>(
  entries: readonly Entry[],
  reference: string,
): Entry | undefined {
  const name = imageName(reference);
  const find = (candidate: string) => entries.find(({ names }) => names.includes(candidate));
  return find(`${imagePublisher(reference)}/${name}`) ?? find(name);
}

/** Returns whether a reference names the original or its copy in a mirror, not just a namesake. */
export function hasKnownPublisher(reference: string, original: OriginalImage): boolean {
  const { names, publishers = [] } = original;
  const publisher = imagePublisher(reference);
  const isRegistry = /[.:]|^localhost$/.test(publisher);
  return (
    isRegistry ||
    names.includes(`${publisher}/${imageName(reference)}`) ||
    [...commonPublishers, ...publishers].includes(publisher)
  );
}
