import { join } from 'node:path';
import type { Rootfs } from '../messages.ts';

type LastWords = Pick<Rootfs, 'container' | 'terminationMessagePath'>;

/** Where a Pod's files lie, and whether its containers have walls around them. */
export interface Place {
  /** Below it lie the containers' rooms and the Pod's volumes. */
  readonly home: string;
  /** The machine's disk, for Pods that see something of it. */
  readonly disk?: string;
  /** Folders of this computer that each container sees, read-only. Null: no walls, every process sees everything. */
  readonly system: Scenery | null;
}

/** Folders of this computer, and links among them: `/bin` is `usr/bin` on most. */
export interface SystemFolders {
  readonly bound: readonly string[];
  readonly links: Readonly<Record<string, string>>;
}

/** What a container sees of this computer. */
export interface Scenery extends SystemFolders {
  /** The folder with the programs that we supply. */
  readonly supplied: string;
}

/** The folder that a container sees as its root. */
export function roomFolder({ home }: Place, room: string): string {
  return join(home, 'rooms', room);
}

/** The folder of the files that a container sees in its volumes, and others do not. */
export function ownFolder({ home }: Place, room: string): string {
  return join(home, 'own', room);
}

/** The file in which a container can say why it ends. */
export function lastWordsFile(
  place: Place,
  { container, terminationMessagePath }: LastWords,
): string {
  // Without walls, the container's own path is below its folder.
  return place.system
    ? join(place.home, 'last-words', container)
    : join(roomFolder(place, container), join('/', terminationMessagePath));
}

/** Names of others, as /etc/hosts: all containers see the same file. */
export function hostsFile({ home }: Place): string {
  return join(home, 'hosts');
}

/** How names are looked up, as /etc/resolv.conf: all containers see the same file. */
export function resolverFile({ home }: Place): string {
  return join(home, 'resolv.conf');
}
