import { findComponent } from '../apiserver/users.ts';
import { components } from '../components.ts';
import type { Health } from '../http/health/health-checks.ts';

/**
 * Reports the health of the control plane. `failing` lists the components in back-off, and
 * `runningMembers` the etcd members that are up.
 */
export function getControlPlaneHealth(
  failing: readonly string[],
  runningMembers: readonly number[],
  stopped: ReadonlySet<string>,
): Health {
  const isController = (name: string) => {
    const info = findComponent(components, name);
    return info && 'rank' in info;
  };
  const stoppedControllers = [...stopped].filter(isController);
  const describeFailing = (names: readonly string[]) =>
    names.length > 0 ? `failed and retrying: ${names.join(', ')}` : '';
  return {
    scheduler: stopped.has('scheduler')
      ? 'the scheduler is not running'
      : describeFailing(failing.filter((name) => name === 'scheduler')),
    'controller-manager':
      stoppedControllers.length > 0
        ? `not running: ${stoppedControllers.join(', ')}`
        : describeFailing(failing.filter(isController)),
    ...Object.fromEntries(
      [1, 2, 3].map((id) => [
        `etcd-${id - 1}`,
        runningMembers.includes(id) ? '' : 'this member is not running',
      ]),
    ),
  };
}
