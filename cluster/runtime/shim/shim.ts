import { mkdirSync } from 'node:fs';
import { Commands } from './commands.ts';
import { dial, dialDatagrams } from './dial.ts';
import type { PodOrder, Rootfs } from './messages.ts';
import { PeerListeners } from './peer-listeners.ts';
import { furnish, refurnish } from './rootfs/furnish.ts';
import type { Place } from './rootfs/place.ts';
import { tell, whenDaemonIsGone } from './tell.ts';

/** Holds a Pod's network and starts what runs in it, as the pause container and the runtime's shim do. Ends with the daemon. */
export function keepPod(place: Place): void {
  mkdirSync(place.home, { recursive: true });
  process.chdir(place.home);
  const commands = new Commands(place);
  const doors = new PeerListeners(place);
  /** Those that could not be furnished have the reason. */
  const rooms = new Map<string, Rootfs | Error>();
  process.on('message', (order: PodOrder) => {
    try {
      carryOut(order);
    } catch (error) {
      if ('id' in order) tell({ news: 'failed', id: order.id, message: (error as Error).message });
    }
  });
  whenDaemonIsGone(() => {
    commands.endAll();
    process.exit();
  });
  tell({ news: 'ready' });

  function carryOut(order: PodOrder): void {
    if (order.do === 'furnish') rooms.set(order.room, makeRoom(place, order));
    else if (order.do === 'refurnish') refurnish(place, findRoom(order.room), order);
    else if (order.do === 'run') commands.run(order.id, findRoom(order.room), order);
    else if (order.do === 'signal') commands.signal(order.id, order.signal);
    else if (order.do === 'resize') commands.resize(order.id, order.columns, order.rows);
    else if (order.do === 'dial') dial(place, order);
    else if (order.do === 'dial-datagrams') dialDatagrams(order);
    else doors.know(order);
  }

  function findRoom(name: string): Rootfs {
    const room = rooms.get(name)!;
    if (room instanceof Error) throw room;
    return room;
  }
}

function makeRoom(place: Place, room: Rootfs): Rootfs | Error {
  try {
    furnish(place, room);
    return room;
  } catch (error) {
    return error as Error;
  }
}
