import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import type { Site } from './site.ts';

/** How long a query waits for a lock while an ordinary backup is running. */
const lockWaitMs = 8000;

/**
 * `orders-db`: a simulated database that a backup slows down, and that a full backup blocks. A
 * request for `/backup` or `/backup/full` lasts until its client disconnects, and every other
 * request is a query.
 */
export function createOrdersDbSite(): Site {
  let backups = 0;
  let fullBackups: Promise<unknown> = Promise.resolve();
  return async ({ url, socket }) => {
    if (url === '/backup' || url === '/backup/full') {
      backups += 1;
      console.log('backup started: locking table orders');
      const ended = once(socket, 'close').catch(() => {});
      if (url === '/backup/full') fullBackups = Promise.all([fullBackups, ended]);
      await ended;
      backups -= 1;
      console.log('backup ended: lock released');
      return { body: '' };
    }
    if (backups > 0) {
      const startedAt = performance.now();
      await Promise.all([pause(lockWaitMs), fullBackups]);
      const seconds = Math.round((performance.now() - startedAt) / 1000);
      console.log(`slow query: waited ${seconds}s for a lock held by the backup`);
    }
    return { body: 'orders-db: ok\n' };
  };
}
