// The `doctor` checks for the live cluster.

import { readFileSync } from 'node:fs';
import {
  examinePods,
  explainWhyImagesCannotRun,
  findCluster,
  requireNftables,
} from '../../cluster/index.ts';
import { MachineFault } from '../../grader/index.ts';
import { findWorkspace } from '../../learner/index.ts';
import { outdatedClusterError } from './cluster/outdated-cluster.ts';
import type { DoctorFinding } from './doctor-finding.ts';
import { addWorkspaceFlag } from './workspace-flag.ts';

/** Reports the workspace's running cluster if another build of the course started it. */
export async function checkRunningCluster(workspace?: string): Promise<DoctorFinding[]> {
  try {
    const { dir } = findWorkspace({ from: process.cwd(), flag: workspace });
    const cluster = await findCluster(dir);
    if (!cluster?.isOutdated) return [];
    const { message, fix } = outdatedClusterError(cluster);
    const advice = addWorkspaceFlag(fix, workspace === undefined ? {} : { workspace });
    return [{ name: 'cluster', state: 'bad', found: message, advice }];
  } catch {
    // Without a workspace or a reachable cluster, there's nothing to compare.
    return [];
  }
}

/** Starts a Pod and sends it an HTTP request. */
export async function checkPods(): Promise<DoctorFinding> {
  const name = 'pods';
  const { isolation, failure } = await examinePods();
  if (failure)
    return {
      name,
      state: 'bad',
      found: isExecFailure(failure)
        ? `a Pod started, but ${failure}`
        : `a Pod failed to start: ${failure}`,
      advice: suggestFix(failure),
    };
  const found = `a Pod started and responded. ${isolation.description}`;
  return { name, state: isolation.isAvailable ? 'good' : 'note', found, advice: isolation.advice };
}

function isExecFailure(failure: string): boolean {
  return failure.startsWith('exec failed');
}

function suggestFix(failure: string): string {
  if (/ENOSPC|EDQUOT|EROFS|EACCES|EPERM/.test(failure))
    return 'give Pods a writable directory: export XDG_STATE_HOME="$(mktemp -d)"';
  if (/EAGAIN|ENOMEM|EMFILE|did not respond/.test(failure))
    return 'close other programs, and check your resource limits: ulimit -a';
  if (isExecFailure(failure))
    return "if this is a container, allow the setns system call in its seccomp profile, as the dev container's does";
  return 'use a Node build from https://nodejs.org, which depends on few system files: nvm install --lts';
}

/** Checks whether a Service can get its own address and port 80 on this machine. */
export function checkServices(): DoctorFinding {
  const name = 'services';
  const workaround =
    'Inside npx course cluster shell, curl still reaches them. For other programs, look up the port with npx course cluster status';
  if (process.platform !== 'linux') {
    const found = `Services use ports on 127.0.0.1, because this computer has no other loopback address. ${workaround}`;
    return { name, state: 'note', found, advice: null };
  }
  const lowest = findLowestBindablePort();
  if (lowest <= 80)
    return {
      name,
      state: 'good',
      found: 'Services get their own addresses and ports',
      advice: null,
    };
  return {
    name,
    state: 'note',
    found: `Services with a port below ${lowest} are moved to another port, because only root can bind low ports. ${workaround}`,
    advice:
      'to use port 80 itself, allow it until the next reboot: sudo sysctl net.ipv4.ip_unprivileged_port_start=80',
  };
}

/** Checks what `cluster load` needs. */
export function checkImages(): DoctorFinding {
  const name = 'images';
  const missing = explainWhyImagesCannotRun();
  if (!missing) {
    const found = 'Pods can run real images from npx course cluster load';
    return { name, state: 'good', found, advice: null };
  }
  const found = `${missing.message} This only affects npx course cluster load`;
  return { name, state: 'note', found, advice: missing.fix };
}

/** Loads a few rules in a throwaway network namespace. */
export async function checkNftables(): Promise<DoctorFinding> {
  const name = 'nftables';
  try {
    await requireNftables();
    return {
      name,
      state: 'good',
      found: 'rules load in a private network namespace',
      advice: null,
    };
  } catch (error) {
    if (!(error instanceof MachineFault)) throw error;
    const found = `${error.what} This only affects npx course nftables`;
    return { name, state: 'note', found, advice: error.fix };
  }
}

function findLowestBindablePort(): number {
  if (process.getuid?.() === 0) return 0;
  try {
    return Number(readFileSync('/proc/sys/net/ipv4/ip_unprivileged_port_start', 'utf8'));
  } catch {
    return 1024;
  }
}
