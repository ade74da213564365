import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';

/** Prints a free port of 127.0.0.1 for a program of a Pod without walls, and notes that the Pod's `port` leads there. */
export function leasePort(port: string): void {
  const server = createServer().listen(0, '127.0.0.1', () => {
    const leased = String((server.address() as AddressInfo).port);
    writeFileSync(join(process.env.POD_FILES!, '../..', `${port}.port`), leased);
    server.close(() => console.log(leased));
  });
}

/** The port of 127.0.0.1 to which a port of the Pod with this folder leads, if a program has leased one. */
export function findLeasedPort(home: string, port: number): number | undefined {
  const file = join(home, `${port}.port`);
  return existsSync(file) ? Number(readFileSync(file, 'utf8')) : undefined;
}
