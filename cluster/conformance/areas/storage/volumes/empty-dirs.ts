import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, readLog, shellCommand } from '../../../pods.ts';
import { expectLines, lookInto, place } from './mount-test.ts';

/** By their names in the official tests. */
const mediums = { default: '', tmpfs: 'Memory' };
const users = { root: undefined, 'non-root': 1001 };
const modes = { '0644': '-rw-r--r--', '0666': '-rw-rw-rw-', '0777': '-rwxrwxrwx' };

const file = `${place}/new`;

async function look(
  cluster: ConformanceClient,
  medium: string,
  flags: readonly string[],
  lines: readonly string[],
  runAsUser?: number,
): Promise<void> {
  const spec = { securityContext: { ...(runAsUser !== undefined && { runAsUser }) } };
  const log = await lookInto(
    cluster,
    { emptyDir: { medium } },
    [`fs_type=${place}`, ...flags],
    spec,
  );
  const type = medium === 'Memory' ? [`mount type of "${place}": tmpfs`] : [];
  expectLines(cluster, log, [...type, ...lines]);
}

const writing: readonly ConformanceCheck[] = Object.entries(users).flatMap(([who, user]) =>
  Object.entries(modes).flatMap(([mode, shown]) =>
    Object.entries(mediums).map(([where, medium]) => ({
      name: `EmptyDir volumes should support (${who},${mode},${where})`,
      run: (cluster: ConformanceClient) =>
        look(
          cluster,
          medium,
          [`new_file_${mode}=${file}`, `file_perm=${file}`],
          [`content of file "${file}": mount-tester new file`, `perms of file "${file}": ${shown}`],
          user,
        ),
    })),
  ),
);

const beingThere: readonly ConformanceCheck[] = Object.entries({
  'default medium': '',
  tmpfs: 'Memory',
}).map(([where, medium]) => ({
  name: `EmptyDir volumes volume on ${where} should have the correct mode`,
  run: (cluster) =>
    look(cluster, medium, [`file_perm=${place}`], [`perms of file "${place}": -rwxrwxrwx`]),
}));

async function share(cluster: ConformanceClient): Promise<void> {
  const makeContainer = (name: string, text: string) => ({
    ...makePod(name, { name, command: shellCommand(text) }).spec!.containers[0]!,
    volumeMounts: [{ name: 'shared', mountPath: `/${name}` }],
  });
  const pod = makePod(
    'sharing',
    {},
    {
      volumes: [{ name: 'shared', emptyDir: {} }],
      containers: [
        makeContainer('reader', 'until cat /reader/a 2> /dev/null; do sleep 0.2; done; sleep 60'),
        makeContainer('writer', 'echo hello from the writer > /writer/a'),
      ],
    },
  );
  await cluster.create('pods', pod);
  await cluster.eventually(() => readLog(cluster, 'sharing', 'reader'), 'hello from the writer\n');
}

/** Upstream: test/e2e/common/storage/empty_dir.go. */
export const emptyDirChecks: readonly ConformanceCheck[] = [
  ...writing,
  ...beingThere,
  { name: 'EmptyDir volumes pod should support shared volumes between containers', run: share },
];
