import { mkdirSync } from 'node:fs';
import { closeInheritedFiles } from './close-inherited.ts';
import { Commands } from './commands.ts';
import { onDaemonExit, sendEvent } from './daemon-channel.ts';
import { dial, dialDatagrams } from './dial.ts';
import type { Rootfs, ShimRequest } from './messages.ts';
import { PeerListeners } from './peer-listeners.ts';
import { type ContainerRoot, createRootfs, refreshMountedFiles } from './rootfs/create-rootfs.ts';
import type { PodLayout } from './rootfs/pod-layout.ts';

/**
 * Runs a Pod's shim, which holds the Pod's network like the pause container and starts its
 * processes like a runtime shim. It exits when the daemon does.
 */
export function runShim(layout: PodLayout): void {
  if (layout.system) closeInheritedFiles();
  mkdirSync(layout.home, { recursive: true });
  process.chdir(layout.home);
  const commands = new Commands(layout, process.env.POD_TOKEN!);
  const peerListeners = new PeerListeners(layout);
  /** By container name. Holds the error if the rootfs couldn't be created. */
  const rootfsByContainer = new Map<string, ContainerRoot | Error>();
  process.on('message', async (request: ShimRequest) => {
    try {
      await handleRequest(request);
    } catch (error) {
      if ('id' in request)
        sendEvent({ type: 'failed', id: request.id, message: (error as Error).message });
    }
  });
  onDaemonExit(() => {
    commands.killAll();
    process.exit();
  });
  sendEvent({ type: 'ready' });

  async function handleRequest(request: ShimRequest): Promise<void> {
    if (request.type === 'create-rootfs')
      rootfsByContainer.set(request.container, tryCreateRootfs(layout, request));
    else if (request.type === 'refresh-files')
      refreshMountedFiles(getRootfs(request.container), request);
    else if (request.type === 'run')
      await commands.run(request.id, getRootfs(request.container), request);
    else if (request.type === 'signal') commands.signal(request.id, request.signal);
    else if (request.type === 'resize') commands.resize(request.id, request.columns, request.rows);
    else if (request.type === 'dial') dial(layout, request);
    else if (request.type === 'dial-datagrams') dialDatagrams(request);
    else if (request.type === 'redirect-peers')
      peerListeners.redirect(request.address, () =>
        sendEvent({ type: 'redirected', id: request.id }),
      );
    else peerListeners.update(request);
  }

  function getRootfs(name: string): ContainerRoot {
    const rootfs = rootfsByContainer.get(name)!;
    if (rootfs instanceof Error) throw rootfs;
    return rootfs;
  }
}

function tryCreateRootfs(layout: PodLayout, rootfs: Rootfs): ContainerRoot | Error {
  try {
    return createRootfs(layout, rootfs);
  } catch (error) {
    return error as Error;
  }
}
