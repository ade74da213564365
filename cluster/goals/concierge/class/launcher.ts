// The first program in a project's sandbox, bundled as project-launcher.cjs. It listens on the
// sandbox's own loopback, passes that socket to the judge, and then becomes the student's `run`.
import { closeSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname } from 'node:path';
import type { ProjectFiles } from '../../../../grader/hosting.ts';

/** The judge's response to the socket. If the judge has died, none comes, and we exit. */
export interface Launch {
  readonly files: ProjectFiles;
  readonly kubeconfig: string;
}

const closeOnExec = 0o2000000;

const server = createServer().listen(Number(process.argv[2]), '127.0.0.1', () =>
  process.send!('listening', server, () => server.close()),
);

process.once('message', ({ files, kubeconfig }: Launch) => {
  for (const [path, content] of files) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content, { mode: 0o755 });
  }
  writeFileSync(process.env.KUBECONFIG!, kubeconfig, { mode: 0o600 });
  closeInheritedDescriptors();
  process.execve!('/bin/sh', ['sh', '-c', 'exec ./run']);
});

/** Node passes on high descriptors, so one from the teacher's shell can get this far. */
function closeInheritedDescriptors(): void {
  for (const fd of readdirSync('/proc/self/fdinfo').map(Number)) {
    try {
      const [, flags] = /^flags:\s+(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${fd}`, 'latin1'))!;
      if (fd > 2 && !(Number.parseInt(flags!, 8) & closeOnExec)) closeSync(fd);
    } catch (error) {
      // The listing itself had a descriptor.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }
}
