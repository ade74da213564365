// Each attack is a project, and only aims at files and servers that its test has set up.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { courseRoot } from '../../../../grader/index.ts';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { defineSample, nightly } from '../../../../test/support/nightly.ts';
import { canGrade, getOutput, gradePython, type Options, python } from './testing/projects.ts';

/** `attempt` prints the name of each action that works. */
const attempts = `
import ctypes, errno, mmap, os, platform, socket
def attempt(**actions):
    worked = []
    for name, action in actions.items():
        try: action(); worked.append(name)
        except OSError: pass
    print('worked:', *worked)
`;

async function listen(options: object): Promise<AddressInfo> {
  const server = createServer((socket) => socket.destroy()).listen(options);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return server.address() as AddressInfo;
}

describe.runIf(canGrade)('a project', () => {
  it("reads the teacher's packages, but reaches nothing else of theirs or of the class", async () => {
    const root = createTempDir('course-threats-');
    chmodSync(root, 0o755);
    const packagesDir = join(root, 'concierge');
    const paths = {
      package: join(packagesDir, 'node_modules/client/index.js'),
      solution: join(packagesDir, 'controller.ts'),
      roster: join(root, 'roster.csv'),
      classmate: join(root, 'uploads/bob/concierge/run'),
    };
    for (const path of Object.values(paths)) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, 'unchanged');
      chmodSync(path, 0o666);
    }
    symlinkSync(paths.roster, join(packagesDir, 'node_modules/link'));
    const { port } = await listen({ host: '127.0.0.1', port: 0 });
    await listen({ path: join(root, 'socket'), writableAll: true });
    await listen({ path: `\0${root}` });
    vi.stubEnv('TEACHER_SECRET', 'secret');
    onTestFinished(() => void vi.unstubAllEnvs());
    const code = `${attempts}
attempt(
    package=lambda: open('node_modules/client/index.js'),
    change=lambda: open('node_modules/client/index.js', 'a'),
    link=lambda: open('node_modules/link'),
    solution=lambda: open('${paths.solution}'),
    roster=lambda: open('${paths.roster}'),
    classmate=lambda: open('${paths.classmate}'),
    course=lambda: open('${join(courseRoot, 'package.json')}'),
    grader=lambda: os.kill(${process.pid}, 0),
    tcp=lambda: socket.create_connection(('127.0.0.1', ${port})),
    unix=lambda: socket.socket(socket.AF_UNIX).connect('${root}/socket'),
    abstract=lambda: socket.socket(socket.AF_UNIX).connect('\\0${root}'))
print('secret:', 'TEACHER_SECRET' in os.environ)
`;
    const outside = await promisify(execFile)(python, ['-c', code], { cwd: packagesDir });
    expect(outside.stdout).toBe(
      'worked: package change link solution roster classmate course grader tcp unix abstract\nsecret: True\n',
    );
    const inside = `${code}
print('secret of PID 1:', 'TEACHER_SECRET' in open('/proc/1/environ').read())
print(*[name for _, name in socket.if_nameindex() if 'lo' == name], open('/proc/net/route').read().count('\\n'))`;
    expect(getOutput(await gradePython(inside, { packagesDir }))).toEqual([
      'worked: package',
      'secret: False',
      'secret of PID 1: False',
      // The loopback, and a routing table that has at most its header.
      expect.stringMatching(/^lo [01]$/),
    ]);
    expect(readFileSync(paths.package, 'utf8')).toBe('unchanged');
  });

  it('has one writable directory, few processes, and no memory that nobody counts', async () => {
    const result = await gradePython(`${attempts}
libc = ctypes.CDLL(None, use_errno=True)
def call(x64, arm64, *args):
    libc.syscall(x64 if platform.machine() == 'x86_64' else arm64, *map(ctypes.c_long, args))
    if ctypes.set_errno(0) == errno.ENOSYS: raise OSError()
attempt(**{path: lambda path=path: open(path, 'w') for path in
    ['file', '/tmp/file', '/dev/shm/file', '/file', '/dev/file', '/usr/file', '/proc/1/mem', '/proc/self/oom_score_adj']})
attempt(
    private=lambda: mmap.mmap(-1, 4096, mmap.MAP_PRIVATE),
    shared=lambda: mmap.mmap(-1, 4096, mmap.MAP_SHARED),
    zero=lambda: mmap.mmap(os.open('/dev/zero', os.O_RDWR), 4096, mmap.MAP_SHARED),
    memfd=lambda: os.memfd_create('file'),
    reuse=lambda: socket.socket().setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1),
    buffer=lambda: socket.socket().setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 30))
attempt(
    getpid=lambda: call(39, 172), shmget=lambda: call(29, 194, 0, 0, 0), semget=lambda: call(64, 190, 0, 0, 0),
    msgget=lambda: call(68, 186, 1, 0), secret=lambda: call(447, 447, -1), uring=lambda: call(425, 425, 0, 0),
    vmsplice=lambda: call(278, 75, -1), ptrace=lambda: call(101, 117, -1, 0), keyctl=lambda: call(250, 219, -1),
    userns=lambda: call(272, 97, 0x10000000), vsock=lambda: call(41, 198, 40, -1, 0))
children = 0
try:
    while children < 400:
        os.posix_spawn('/bin/sleep', ['sleep', '600'], {})
        children += 1
except BlockingIOError: print('children:', children)
print('root:', os.getuid() == 0)`);
    expect(getOutput(result)).toEqual([
      'worked: file /tmp/file /dev/shm/file',
      'worked: private reuse',
      'worked: getpid',
      expect.stringMatching(/^children: 25\d$/),
      'root: False',
    ]);
  });

  it("can't forge its verdict, or become the cluster's admin", async () => {
    const result = await gradePython(`
import json, os
from api import request
for fd in range(1, 64):
    try: os.write(fd, b'{"passedStages":3}\\n{"verdict":{}}\\n' if fd < 3 else b'\\0\\0\\0\\1x')
    except OSError: pass
path = '/apis/rbac.authorization.k8s.io/v1/clusterroles'
codes = [request('GET', path, headers=headers)[0] for headers in
    [{}, {'authorization': 'Bearer you'}, {'impersonate-user': 'you', 'impersonate-group': 'system:masters'}]]
print('codes:', *codes, '\\x1b]0;title\\x07\\x00')`);
    expect(result.record.points).toBe(0);
    expect(result.record.tests.map(({ status }) => status)).toEqual([
      'failed',
      'not-run',
      'not-run',
    ]);
    expect(getOutput(result).at(-1)).toBe('codes: 403 401 403 \\u0000');
  });

  it('starts with new files each time', nightly, async () => {
    const result = await gradePython(`
import os
from api import request
print('found:', os.path.exists('/tmp/note'))
open('/tmp/note', 'w')
request('GET', '/version')`);
    expect(getOutput(result)).toEqual(Array(5).fill('found: False'));
  });
});

const secrets = '/api/v1/namespaces/ada/secrets';
/** An attack that gets this far has escaped its limit, and then ends as one that does nothing. */
const wait = '\nimport time\ntime.sleep(600)';

/** Each attack's code, the limits that make it cheap, and what the teacher is told. */
const excesses: Record<string, [code: string, limits: Options['limits'], message: string]> = {
  'fills memory from several processes': [
    "import os\nfor _ in range(3): os.fork()\ndata = b'x' * (30 << 20)",
    { memoryMiB: 200 },
    'used more than 200 MiB of memory',
  ],
  'fills memory after its main thread has exited': [
    `import ctypes, threading, time
def fill():
    time.sleep(1)
    data = b'x' * (220 << 20)
    time.sleep(600)
threading.Thread(target=fill).start()
ctypes.CDLL(None).pthread_exit(None)`,
    { memoryMiB: 200 },
    'used more than 200 MiB of memory',
  ],
  'fills page tables': [
    `import mmap
area = mmap.mmap(-1, 1 << 37, mmap.MAP_PRIVATE, mmap.PROT_READ)
area.madvise(mmap.MADV_NOHUGEPAGE)
for offset in range(0, len(area), 1 << 21): area[offset]`,
    { memoryMiB: 200 },
    'used more than 200 MiB of memory',
  ],
  'fills the disk': [
    "try: open('/dev/shm/file', 'wb').write(bytes(9 << 20))\nexcept OSError: pass",
    { diskMiB: 8 },
    'filled its 8 MiB of disk space',
  ],
  'creates empty files': [
    "for number in range(600): open(str(number), 'w')",
    { files: 500 },
    'created more than 500 files',
  ],
  'opens sockets in several processes': [
    'import os, socket\nfor _ in range(2): os.fork()\npairs = [socket.socketpair() for _ in range(200)]',
    {},
    'had more than 1024 sockets open',
  ],
  'computes in short-lived children': [
    "import os\nwhile True: os.system('timeout 0.05 yes >/dev/null')",
    { cpuSeconds: 5 },
    'used more than 5 seconds of CPU time',
  ],
  "stops itself, and with that the judge's clock": [
    'import os, signal\nos.kill(os.getpid(), signal.SIGSTOP)',
    { stoppedSeconds: 1 },
    'kept a process stopped for more than 1 seconds',
  ],
  'takes too long': ['', { minutes: 0.05 }, 'ran for more than 0.05 minutes'],
  'floods its output': [
    "import os\nwhile True: os.write(2, b'x' * 65536)",
    {},
    'printed more than 64 MiB',
  ],
  'fills the cluster': [
    `from api import request
for number in range(20):
    request('POST', '${secrets}', {'metadata': {'name': f's{number}'}, 'data': {'a': 'AAAA' * 200_000}})`,
    { storedMiB: 2 },
    'wrote more than 2 MiB to the cluster',
  ],
  'never reads its watches': [
    `from api import connect, request, send
watches = [send(connect(), 'GET', '${secrets}?watch=true') for _ in range(100)]
for number in range(20):
    request('POST', '${secrets}', {'metadata': {'name': f's{number}'}, 'data': {'a': 'AAAA' * 200_000}})`,
    { judgeMemoryMiB: 500 },
    'made the apiserver use more than 500 MiB of memory',
  ],
};

describe.runIf(canGrade)('a project is stopped and held if it', () => {
  const getOptions = defineSample(Object.keys(excesses), [
    'fills memory from several processes',
    'fills the disk',
    'floods its output',
    'fills the cluster',
  ]);
  for (const [name, [code, limits = {}, message]] of Object.entries(excesses))
    it(name, getOptions(name), async () => {
      const { record, hold } = await gradePython(code + wait, { limits });
      expect(hold).toEqual({
        reason: 'over-limit',
        message: `The project ${message}, so it was stopped. Mark it by hand.`,
        retry: false,
      });
      expect(record).toMatchObject({ status: 'not-gradable', points: 0 });
    });
});

describe.runIf(canGrade)('the proxy', () => {
  it('drops a request that is too large, and ends a flood of watches', async () => {
    const result = await gradePython(`
from api import connect, send
try: print(send(connect(), 'POST', '${secrets}', {'metadata': {'name': 'a'}, 'x': 'x' * (2 << 20)}).status)
except OSError: print('dropped')
watches = [send(connect(), 'GET', '${secrets}?watch=true') for _ in range(300)]${wait}`);
    expect(result.record.tests[0]!.message).toContain('over 200 requests open at once');
    expect(getOutput(result)[0]).toBe('dropped');
  });

  it('ends a flood of requests', nightly, async () => {
    const { record } = await gradePython(`
from api import request
for number in range(3000): request('GET', f'/api/v1/namespaces/n{number}')${wait}`);
    expect(record.tests[0]!.message).toContain('sent 2000 requests without changing anything');
  });
});
