import { spawn } from 'node:child_process';
import { getEtcdCertificatePaths } from '../../certificates/etcd-files.ts';

/**
 * Shell functions that a test line can use instead of fixed delays. Each wait gives up after a
 * minute.
 */
const prelude = `
# Separate pipes wouldn't preserve the order of the lines.
exec 2>&1
# Waits until the file $out has at least $1 lines.
await() { until [ $(wc -l < $out) -ge $1 ] || [ $SECONDS -gt 60 ]; do sleep 0.05; done; }
# Starts a command in the background, with its output in $out.
start() { out=$(mktemp -p .); "$@" > $out 2>&1 & pid=$!; }
# Stops that command after $1 lines, and prints them along with any extra lines.
show() { await $1; sleep 0.2; kill $pid; wait $pid; cat $out; }
# The revision of the next write.
next() { etcdctl get any -w fields | awk '/"Revision"/ { print $3 + 1 }'; }
`;

/**
 * Runs a line of shell that uses etcdctl. Returns its output and exit code, with anything
 * nondeterministic masked. `folder` holds the certificates for HTTPS endpoints.
 */
export async function runLine(
  line: string,
  endpoints: readonly string[],
  folder: string,
): Promise<string> {
  const { authority, client } = getEtcdCertificatePaths(folder);
  const env = {
    ...process.env,
    ETCDCTL_API: '3',
    ETCDCTL_DIAL_TIMEOUT: '30s',
    ETCDCTL_COMMAND_TIMEOUT: '30s',
    ETCDCTL_ENDPOINTS: endpoints.join(','),
    ...(endpoints[0]!.startsWith('https:') && {
      ETCDCTL_CACERT: authority,
      ETCDCTL_CERT: client.certificate,
      ETCDCTL_KEY: client.key,
    }),
  };
  // Without --norc, bash treats a socket on stdin as a remote shell and reads ~/.bashrc.
  const child = spawn('bash', ['--norc', '-c', prelude + line], { env, cwd: folder });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
  const code = await new Promise((resolve) => child.once('close', resolve));
  return `${mask(output, endpoints)}exit ${code}`;
}

/**
 * Masks what's expected to differ: addresses, IDs, times, sizes, Raft state, etcd's own warnings
 * and table widths.
 */
function mask(output: string, endpoints: readonly string[]): string {
  const addressed = endpoints.reduce(
    (text, endpoint, i) => text.replaceAll(endpoint, `<client ${i + 1}>`),
    output,
  );
  return addressed
    .replace(/^\{"level":"warn".*\n/gm, '')
    .replace(/http:\/\/127\.0\.0\.1:\d+/g, '')
    .replace(/http:\/\//g, '')
    .replace(/remaining\([3-5]\ds\)/g, 'remaining(<most of a minute>)')
    .replace(/(took = ).*/g, '$1<time>')
    .replace(/("(?:cluster_id|member_id|raft_term|lease)":)\d+/g, '$1<number>')
    .replace(/("(?:ClusterID|MemberID|RaftTerm)" : )\d+/g, '$1<number>')
    .replace(/\b[0-9a-f]{10,16}\b/g, '<id>')
    .replace(/^(\d)(?=, started)/gm, '<id>')
    .replace(/(transferred from )\d to \d/, '$1<id> to <id>')
    .replace(/-{2,}/g, '-')
    .replace(/ {2,}/g, ' ')
    .replace(/^\| \d (?=\| started)/gm, '| <id> ')
    .replace(
      /^(\| <client \d> \| )\S+( \| [\d.]+ \| )[^|]+(\| \w+ \| \w+ \|)[^|]+\|[^|]+\|[^|]+/gm,
      '$1<id>$2<size> $3 <Raft> ',
    );
}
