import type { Role, RoleBinding } from 'course/kit';
import type { RbacListers } from '#exercise/apiserver/rbac-authorizer';
import { LiveLister } from '#simulation';
import { namespace } from './request.ts';

/** The roles that a user can be bound to. */
export const roles = ['editor', 'viewer', 'none'] as const;
export type RoleName = (typeof roles)[number];

const readVerbs = ['get', 'list', 'watch'];
const verbsByRole = { editor: [...readVerbs, 'create', 'update', 'delete'], viewer: readVerbs };

/** Tracks which role each user is bound to. */
export class Bindings {
  private readonly rolesByUser = new Map<string, RoleName>([
    ['ann', 'editor'],
    ['bob', 'viewer'],
  ]);

  getRole(user: string): RoleName {
    return this.rolesByUser.get(user) ?? 'none';
  }

  bind(user: string, role: RoleName): void {
    this.rolesByUser.set(user, role);
  }

  /** Live listers that expose the bindings as RBAC objects. */
  get listers(): RbacListers {
    return {
      roles: new LiveLister(() => (['editor', 'viewer'] as const).map(createRole)),
      roleBindings: new LiveLister(() => this.objects),
      clusterRoles: new LiveLister(() => []),
      clusterRoleBindings: new LiveLister(() => []),
    };
  }

  private get objects(): RoleBinding[] {
    return [...this.rolesByUser]
      .filter(([, role]) => role !== 'none')
      .map(([user, role]) => ({
        metadata: { name: user, namespace },
        subjects: [{ kind: 'User', name: user }],
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: role },
      }));
  }
}

function createRole(name: 'editor' | 'viewer'): Role {
  return {
    metadata: { name, namespace },
    rules: [{ apiGroups: ['apps'], resources: ['deployments'], verbs: verbsByRole[name] }],
  };
}
