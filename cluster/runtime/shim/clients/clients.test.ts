import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { AskName } from '../../../addons/cluster-dns/answer-packet.ts';
import { answerDatagrams, answerStream } from '../../../addons/cluster-dns/listen.ts';
import { hasProgram } from '../../images/has-program.ts';
import { PodNetwork } from '../../network/pod-network.ts';
import { inBothWorlds } from '../../testing/both-worlds.ts';
import { TestMachine } from '../../testing/test-machine.ts';

const [web, address] = ['web.default.svc.cluster.local', '127.96.0.5'];
const many = Array.from({ length: 100 }, (_, i) => `127.244.2.${i}`);
const records = [
  { name: web, type: 'A', data: address },
  { name: 'hello.default.svc.cluster.local', type: 'A', data: address },
  { name: 'alias.default.svc.cluster.local', type: 'CNAME', data: web },
  { name: '5.0.96.127.in-addr.arpa', type: 'PTR', data: web },
  ...many.map((data) => ({ name: 'many.default.svc.cluster.local', type: 'A', data }) as const),
] as const;

const ask: AskName = async ({ name, type }) => {
  const known = records.filter((each) => each.name === name);
  const answers = known.filter((each) => each.type === type);
  return { status: known.length > 0 ? 'NOERROR' : 'NXDOMAIN', answers, additionals: [] };
};

/** The Service `web` leads here. Its port 81 has no endpoints. */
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

const asker = 'Server:\t\t127.96.0.10\nAddress:\t127.96.0.10#53\n\n';

/** Commands, with what they print and their exit codes. The real curl and the programs of BIND are asked, too. */
const forms: readonly (readonly [command: string, printed: string, code?: number])[] = [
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
  ['nslookup web', `${asker}Name:\t${web}\nAddress: ${address}\n\n`],
  ['nslookup nobody', `${asker}** server can't find nobody: NXDOMAIN\n\n`, 1],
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

/** As busybox 1.35 has them. */
const busyboxForms: typeof forms = [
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

inBothWorlds((walls) => {
  const network: PodNetwork = new PodNetwork((_, __, port) =>
    network.dialPod(port === 80 ? '127.244.1.1' : 'nowhere', 80),
  );
  const ours = walls ? '/opt/image' : '"$POD_FILES"/opt/shims';
  let computer: TestMachine;
  let client: string;

  beforeAll(async () => {
    network.setNameServer({
      address: '127.96.0.10',
      answerDatagrams: (socket) => answerDatagrams(socket, ask),
      answerStream: (stream) => void answerStream(stream, ask),
    });
    network.setServices([{ name: 'web', namespace: 'default', address, ports: [80, 81] }]);
    computer = new TestMachine({ network, walls });
    const node = walls ? 'node' : process.execPath;
    const ports = [{ containerPort: 80 }];
    const uid = computer.run({ image: 'node', command: [node, '-e', server], ports });
    client = computer.run({ image: 'nginx' });
    await computer.hear('started', `${uid}-0`);
    await Promise.all([computer.get(uid, 80), computer.get(client, 80)]);
  });
  afterAll(() => computer.close());

  async function run(script: string): Promise<[string, number]> {
    const at = { node: 'node-1', namespace: 'default', pod: 'web', uid: client, container: 'app' };
    const streams = { stdin: false, stdout: true, stderr: false, tty: false };
    const command = ['sh', '-c', `exec 2>&1 </dev/null; ${script}`];
    const terminal = await computer.machine.openTerminal({ to: 'exec', at, command, ...streams });
    return [await text(terminal.stdout), await terminal.exitCode];
  }

  it.for([...forms, ...busyboxForms])('our programs know %s', async ([command, printed, code]) => {
    expect(await run(`PATH=${ours}:$PATH; ${command}`)).toEqual([printed, code ?? 0]);
  });

  if (walls)
    it.for(forms)('the real programs do the same for %s', async ([command, ...rest], { skip }) => {
      const [program = ''] = command.split(' ');
      const isHere = hasProgram(program);
      if (!isHere) console.warn(`SKIPPED: ${program} is not installed, so only ours is tried.`);
      skip(!isHere);
      const [printed, code] = await run(command);
      const withoutNoise = printed.replace(/^;; Got recursion not available .*\n/gm, '');
      expect([withoutNoise, code]).toEqual([rest[0], rest[1] ?? 0]);
    });

  it('a container reaches its own server, and other Pods by their addresses', async () => {
    computer.run({ image: 'hello-frontend' });
    await computer.get('pod-3', 80);
    const places = ['localhost', '127.244.1.2', '"$HOSTNAME"', '127.244.1.3'];
    const [pages] = await run(`${ours}/wget -qO- ${places.join(' ')}`);
    expect(pages.match(/<h1>Welcome to nginx!/g)).toHaveLength(3);
    // The front has asked the Service `hello`.
    expect(pages).toMatch(/hello\n$/);
  });

  it('nc listens for its Pod, and without walls on no port of this computer', async () => {
    const listens = walls ? 'true' : 'test -S ../../7000';
    const call = `until ${listens} && ${ours}/nc localhost 7000 2>/dev/null; do sleep 0.1; done`;
    expect(await run(`echo hi | ${ours}/nc -l -p 7000 & ${call}`)).toEqual(['hi\n', 0]);
  });

  it.for([
    ['listens', 7001, '(sleep 1; echo hi) |', ''],
    ['calls', 7002, '', '(sleep 1; echo hi) |'],
  ])('nc that %s sends its input, also if the other side has ended its own', async (row) => {
    const [, port, listener, caller] = row;
    const listens = walls ? 'true' : `test -S ../../${port}`;
    const call = `until ${listens} && ${caller} ${ours}/nc localhost ${port} 2>/dev/null; do sleep 0.1; done`;
    const script = `${listener} ${ours}/nc -l -p ${port} & ${call}; wait`;
    expect(await run(script)).toEqual(['hi\n', 0]);
  });

  it.for([
    ['curl --http2 web', 'the option --http2', /install curl/, 2],
    ['curl -w "%{certs}" web', '%{certs} in --write-out', /install curl/, 2],
    ['wget -qr web', 'the option -r', /install wget/, 1],
    ['dig +trace web', 'the option +trace', /install (dnsutils|bind)/, 1],
    ['nslookup -debug web', 'the option -debug', /install (dnsutils|bind)/, 1],
  ] as const)('%s is refused by name', async ([command, what, advice, exitCode]) => {
    const [printed, code] = await run(`PATH=${ours}; ${command}`);
    expect(printed).toContain(`doesn't support ${what}.`);
    expect(printed).toMatch(advice);
    expect(code).toBe(exitCode);
  });

  it('the program of the computer does what ours does not know', async () => {
    const real = 'mkdir real; printf "#!/bin/sh\\necho real \\$*" > real/dig; chmod +x real/dig';
    const printed = await run(`${real}; PATH=${ours}:$PWD/real; dig +trace web`);
    expect(printed).toEqual(['real +trace web\n', 0]);
  });
});
