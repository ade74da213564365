import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, readLog, shellCommand } from '../../../pods.ts';
import { expectLines, runMountTest, testMountPath } from './mount-test.ts';

/** These tables are keyed by the words that upstream's test names use. */
const mediums = { default: '', tmpfs: 'Memory' };
const users = { root: undefined, 'non-root': 1001 };
const modes = { '0644': '-rw-r--r--', '0666': '-rw-rw-rw-', '0777': '-rwxrwxrwx' };

const file = `${testMountPath}/new`;

async function verifyEmptyDir(
  cluster: ConformanceClient,
  medium: string,
  flags: readonly string[],
  expectedLines: readonly string[],
  runAsUser?: number,
): Promise<void> {
  const spec = { securityContext: { ...(runAsUser !== undefined && { runAsUser }) } };
  const log = await runMountTest(
    cluster,
    { emptyDir: { medium } },
    [`fs_type=${testMountPath}`, ...flags],
    spec,
  );
  const typeLines = medium === 'Memory' ? [`mount type of "${testMountPath}": tmpfs`] : [];
  expectLines(cluster, log, [...typeLines, ...expectedLines]);
}

const filePermissionChecks: readonly ConformanceCheck[] = Object.entries(users).flatMap(
  ([userName, user]) =>
    Object.entries(modes).flatMap(([mode, permissions]) =>
      Object.entries(mediums).map(([mediumName, medium]) => ({
        name: `EmptyDir volumes should support (${userName},${mode},${mediumName})`,
        run: (cluster: ConformanceClient) =>
          verifyEmptyDir(
            cluster,
            medium,
            [`new_file_${mode}=${file}`, `file_perm=${file}`],
            [
              `content of file "${file}": mount-tester new file`,
              `perms of file "${file}": ${permissions}`,
            ],
            user,
          ),
      })),
    ),
);

const volumeModeChecks: readonly ConformanceCheck[] = Object.entries({
  'default medium': '',
  tmpfs: 'Memory',
}).map(([mediumName, medium]) => ({
  name: `EmptyDir volumes volume on ${mediumName} should have the correct mode`,
  run: (cluster) =>
    verifyEmptyDir(
      cluster,
      medium,
      [`file_perm=${testMountPath}`],
      [`perms of file "${testMountPath}": -rwxrwxrwx`],
    ),
}));

async function verifySharedVolume(cluster: ConformanceClient): Promise<void> {
  const makeContainer = (name: string, script: string) => ({
    ...makePod(name, { name, command: shellCommand(script) }).spec!.containers[0]!,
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
  ...filePermissionChecks,
  ...volumeModeChecks,
  {
    name: 'EmptyDir volumes pod should support shared volumes between containers',
    run: verifySharedVolume,
  },
];
