import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { reportSkipped } from '../../../../test/support/report-skipped.ts';
import type { ResolveName } from '../../../addons/cluster-dns/answer-packet.ts';
import { answerDatagrams, answerStream } from '../../../addons/cluster-dns/listen.ts';
import { hasProgram } from '../../images/has-program.ts';
import { PodNetwork } from '../../network/pod-network.ts';
import { describeBothModes } from '../../testing/isolation-modes.ts';
import { TestMachine } from '../../testing/test-machine.ts';

const web = 'web.default.svc.cluster.local';
const address = '127.96.0.5';
const manyAddresses = Array.from({ length: 100 }, (_, i) => `127.244.2.${i}`);
const records = [
  { name: web, type: 'A', data: address },
  { name: 'hello.default.svc.cluster.local', type: 'A', data: address },
  { name: 'alias.default.svc.cluster.local', type: 'CNAME', data: web },
  { name: '5.0.96.127.in-addr.arpa', type: 'PTR', data: web },
  ...manyAddresses.map(
    (data) => ({ name: 'many.default.svc.cluster.local', type: 'A', data }) as const,
  ),
] as const;

const resolveName: ResolveName = async ({ name, type }) => {
  const matching = records.filter((each) => each.name === name);
  const answers = matching.filter((each) => each.type === type);
  return { status: matching.length > 0 ? 'NOERROR' : 'NXDOMAIN', answers, additionals: [] };
};

/** The backend of the Service `web`. The Service's port 81 has no endpoints. */
const server = `require('http').createServer(async (request, response) => {
  const { url, method, headers } = request;
  const body = await require('stream/consumers').text(request);
  response.sendDate = false;
  if (url === '/never') return;
  if (url === '/moved') return response.writeHead(302, { Location: '/' }).end();
  if (url === '/missing') return response.writeHead(404).end('none\\n');
  if (url === '/large') return response.end('x'.repeat(1e6));
  if (url === '/echo') return response.end([method, headers.host, headers.authorization, body].join());
  response.end('hello\\n');
}).listen(process.env.POD_FILES ? '../../80' : 80, () => console.log('ready'))`;

const serverHeader = 'Server:\t\t127.96.0.10\nAddress:\t127.96.0.10#53\n\n';

/**
 * Commands with their expected output and exit codes. These also run against the real curl and BIND
 * tools.
 */
const cases: readonly (readonly [command: string, printed: string, code?: number])[] = [
  ['curl -s web', 'hello\n'],
  [`curl -sL http://${address}:80/moved`, 'hello\n'],
  ['curl -sI web.default | head -1', 'HTTP/1.1 200 OK\r\n'],
  ['curl -s web/large | wc -c | tr -d " "', '1000000\n'],
  ['curl -s -o /dev/null -w "%{http_code}\\n" web/missing', '404\n'],
  ['curl -fsS web/missing', 'curl: (22) The requested URL returned error: 404\n', 22],
  ['curl -sS nobody', 'curl: (6) Could not resolve host: nobody\n', 6],
  ['curl -s -w "%{http_code}" web:82', '000', 7],
  ['curl -s -m 0.3 web/never', '', 28],
  ['curl -s -XPUT -u a:b -H "Host: shop" -d a=1 -d b=2 web/echo', 'PUT,shop,Basic YTpi,a=1&b=2'],
  [`curl -s --resolve shop:80:${address} shop/echo`, 'GET,shop,,'],
  ['nslookup web', `${serverHeader}Name:\t${web}\nAddress: ${address}\n\n`],
  ['nslookup nobody', `${serverHeader}** server can't find nobody: NXDOMAIN\n\n`, 1],
  [`nslookup ${address}`, `5.0.96.127.in-addr.arpa\tname = ${web}.\n\n`],
  [`dig +short ${web}`, `${address}\n`],
  ['dig +short web', ''],
  ['dig +search +short alias CNAME', `${web}.\n`],
  [`dig +short -x ${address}`, `${web}.\n`],
  ['dig +tcp +noall +answer +search web', `${web}. 5 IN\tA\t${address}\n`],
  ['dig +short +search many | grep -c 127', '100\n'],
  ['dig nobody | grep -o "status: [A-Z]*"', 'status: NXDOMAIN\n'],
  ['host web', `${web} has address ${address}\n`],
  ['host nobody', 'Host nobody not found: 3(NXDOMAIN)\n', 1],
  ['hostname && hostname -i', 'web-2\n127.244.1.2\n'],
  ['getent hosts nobody', '', 2],
];

/** Expected results taken from busybox 1.35. */
const busyboxCases: typeof cases = [
  ['wget -qO- web/moved', 'hello\n'],
  ['wget --spider --timeout=60 web', `Connecting to web (${address}:80)\nremote file exists\n`],
  ['wget -q web && cat index.html', 'hello\n'],
  ['wget -q -O - --header "Host: shop" --post-data=a web/echo', 'POST,shop,,a'],
  ['wget -qO- web/missing', 'wget: server returned error: HTTP/1.1 404 Not Found\n', 1],
  ['wget -qO- nobody', "wget: bad address 'nobody'\n", 1],
  ['wget -qO- -T 1 web/never', 'wget: download timed out\n', 1],
  ['wget -qO- web:81 2>/dev/null', '', 1],
  ['nc -zv -w 60 web 80', `web (${address}:80) open\n`],
  ['nc -z web 82', `nc: can't connect to remote host (${address}): Connection refused\n`, 1],
  ['printf "GET / HTTP/1.0\\r\\n\\r\\n" | nc web 80 | tail -1', 'hello\n'],
  ['getent hosts web', `${address}      ${web}\n`],
];

describeBothModes((isolated) => {
  const network: PodNetwork = new PodNetwork((_, __, port) =>
    network.dialPod(port === 80 ? '127.244.1.1' : 'nowhere', 80),
  );
  const builtInDir = isolated ? '/opt/image' : '"$POD_FILES"/opt/shims';
  let harness: TestMachine;
  let client: string;

  beforeAll(async () => {
    network.setNameServer({
      address: '127.96.0.10',
      answerDatagrams: (socket) => answerDatagrams(socket, resolveName),
      answerStream: (stream) => void answerStream(stream, resolveName),
    });
    network.setServices([{ name: 'web', namespace: 'default', address, ports: [80, 81] }]);
    harness = new TestMachine({ network, isolated });
    const node = isolated ? 'node' : process.execPath;
    const ports = [{ containerPort: 80 }];
    const uid = harness.run({ image: 'node', command: [node, '-e', server], ports });
    client = harness.run({ image: 'nginx' });
    await harness.waitForEvent('started', `${uid}-0`);
    await Promise.all([harness.get(uid, 80), harness.get(client, 80)]);
  });
  afterAll(() => harness.close());

  async function run(script: string): Promise<[string, number]> {
    const at = { node: 'node-1', namespace: 'default', pod: 'web', uid: client, container: 'app' };
    const streams = { stdin: false, stdout: true, stderr: false, tty: false };
    const command = ['sh', '-c', `exec 2>&1 </dev/null; ${script}`];
    const terminal = await harness.machine.openTerminal({ to: 'exec', at, command, ...streams });
    return [await text(terminal.stdout), await terminal.exitCode];
  }

  it.for([...cases, ...busyboxCases])(
    'the built-in clients support %s',
    async ([command, output, code]) => {
      expect(await run(`PATH=${builtInDir}:$PATH; ${command}`)).toEqual([output, code ?? 0]);
    },
  );

  if (isolated)
    it.for(cases)(
      'the real programs give the same result for %s',
      async ([command, ...rest], { skip }) => {
        const [program = ''] = command.split(' ');
        const isInstalled = hasProgram(program);
        if (!isInstalled) reportSkipped(`${program} is not installed, so only ours is tried.`);
        skip(!isInstalled);
        const [output, code] = await run(command);
        const withoutNoise = output.replace(/^;; Got recursion not available .*\n/gm, '');
        expect([withoutNoise, code]).toEqual([rest[0], rest[1] ?? 0]);
      },
    );

  it('a container reaches its own server, and other Pods by IP address', async () => {
    harness.run({ image: 'hello-frontend' });
    await harness.get('pod-3', 80);
    const hosts = ['localhost', '127.244.1.2', '"$HOSTNAME"', '127.244.1.3'];
    const [pages] = await run(`${builtInDir}/wget -qO- ${hosts.join(' ')}`);
    expect(pages.match(/<h1>Welcome to nginx!/g)).toHaveLength(3);
    // The frontend called the Service `hello`.
    expect(pages).toMatch(/hello\n$/);
  });

  it('nc listens for its Pod, and opens no host port without isolation', async () => {
    const isListening = isolated ? 'true' : 'test -S ../../7000';
    const call = `until ${isListening} && ${builtInDir}/nc localhost 7000 2>/dev/null; do sleep 0.1; done`;
    expect(await run(`echo hi | ${builtInDir}/nc -l -p 7000 & ${call}`)).toEqual(['hi\n', 0]);
  });

  it.for([
    ['listens', 7001, '(sleep 1; echo hi) |', ''],
    ['calls', 7002, '', '(sleep 1; echo hi) |'],
  ])('nc that %s still sends its input after the other side has closed its own', async (row) => {
    const [, port, listener, caller] = row;
    const isListening = isolated ? 'true' : `test -S ../../${port}`;
    const call = `until ${isListening} && ${caller} ${builtInDir}/nc localhost ${port} 2>/dev/null; do sleep 0.1; done`;
    const script = `${listener} ${builtInDir}/nc -l -p ${port} & ${call}; wait`;
    expect(await run(script)).toEqual(['hi\n', 0]);
  });

  it.for([
    ['curl --http2 web', 'the option --http2', /install curl/, 2],
    ['curl -w "%{certs}" web', '%{certs} in --write-out', /install curl/, 2],
    ['wget -qr web', 'the option -r', /install wget/, 1],
    ['dig +trace web', 'the option +trace', /install (dnsutils|bind)/, 1],
    ['nslookup -debug web', 'the option -debug', /install (dnsutils|bind)/, 1],
  ] as const)(
    '%s fails and names the unsupported feature',
    async ([command, feature, advice, exitCode]) => {
      const [output, code] = await run(`PATH=${builtInDir}; ${command}`);
      expect(output).toContain(`doesn't support ${feature}.`);
      expect(output).toMatch(advice);
      expect(code).toBe(exitCode);
    },
  );

  it("falls back to the host's program for an unsupported option", async () => {
    const installFakeDig =
      'mkdir real; printf "#!/bin/sh\\necho real \\$*" > real/dig; chmod +x real/dig';
    const output = await run(`${installFakeDig}; PATH=${builtInDir}:$PWD/real; dig +trace web`);
    expect(output).toEqual(['real +trace web\n', 0]);
  });
});
