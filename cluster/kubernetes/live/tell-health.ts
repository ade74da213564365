import { findComponent } from '../apiserver/users.ts';
import { components } from '../components.ts';
import type { Health } from '../http/health/health-checks.ts';

/** How the control plane is. `failing` are the components that wait for their next turn, and `members` those of etcd that run. */
export function tellHealth(
  failing: readonly string[],
  members: readonly number[],
  stopped: ReadonlySet<string>,
): Health {
  const isController = (name: string) => {
    const facts = findComponent(components, name);
    return facts && 'rank' in facts;
  };
  const idle = [...stopped].filter(isController);
  const tell = (names: readonly string[]) =>
    names.length > 0 ? `failed and retrying: ${names.join(', ')}` : '';
  return {
    scheduler: stopped.has('scheduler')
      ? 'the scheduler is not running'
      : tell(failing.filter((name) => name === 'scheduler')),
    'controller-manager':
      idle.length > 0 ? `not running: ${idle.join(', ')}` : tell(failing.filter(isController)),
    ...Object.fromEntries(
      [1, 2, 3].map((id) => [
        `etcd-${id - 1}`,
        members.includes(id) ? '' : 'this member is not running',
      ]),
    ),
  };
}
