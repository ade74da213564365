import type { Image } from './image.ts';

/** The programs in goals and outages that call the apiserver, and their customers. */
export const apiClientImages: readonly Image[] = [
  {
    names: ['course-bot'],
    // Logs its token's claims and the status codes of four requests. It reads RELEASE.
    runs: 'bot',
  },
  {
    names: ['course-clerk'],
    // Sells a ticket every two seconds, and counts it in the ConfigMap `show`.
    runs: 'clerk',
  },
  {
    names: ['course-crowd'],
    // Sends orders to the Service `cashiers` at a fixed rate.
    runs: 'crowd',
  },
  {
    names: ['course-desk'],
    // A web server on port 8080 that only serves while it can renew its Pod's Lease.
    runs: { site: 'leaseHolder', ports: [8080] },
  },
  {
    names: ['course-importer'],
    // Imports batches from a ConfigMap. It reads MAX_ATTEMPTS and SAVE_DUMPS.
    runs: 'importer',
  },
  {
    names: ['course-surveyor'],
    // Lists its namespace's ConfigMaps for 30 minutes. It reads WORKERS.
    runs: 'surveyor',
  },
  {
    names: ['course-cashier'],
    // A web server on port 8080 with a fixed capacity. It closes whenever a Lease renewal fails.
    runs: { site: 'cashier', ports: [8080] },
  },
];
