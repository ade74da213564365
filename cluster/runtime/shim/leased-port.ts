import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';

/**
 * Prints a free port on 127.0.0.1 for a program in an unisolated Pod, and records that the Pod's
 * `port` maps to it.
 */
export function leasePort(port: string): void {
  const server = createServer().listen(0, '127.0.0.1', () => {
    const leased = String((server.address() as AddressInfo).port);
    writeFileSync(join(process.env.POD_FILES!, '../..', `${port}.port`), leased);
    server.close(() => console.log(leased));
  });
}

/** Returns the port on 127.0.0.1 that was leased for a Pod's port, if any. */
export function findLeasedPort(home: string, port: number): number | undefined {
  const file = join(home, `${port}.port`);
  return existsSync(file) ? Number(readFileSync(file, 'utf8')) : undefined;
}
