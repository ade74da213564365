import { type Container, hex, type Pod, sha256, type Volume } from 'course/kit';
import { serviceAccountDir } from '#small-cluster';

/** With these words begins the name of the volume with which a Pod speaks to the apiserver. */
export const accountVolume = 'kube-api-access-';

/**
 * Gives the containers of a Pod its token, and what belongs to it, in the usual place. One that has mounted something else there
 * keeps that. Upstream: kubernetes plugin/pkg/admission/serviceaccount/admission.go, mountServiceAccountToken.
 */
export function mountAccount(pod: Pod): Pod {
  const { containers = [], initContainers, volumes = [], ...spec } = pod.spec ?? {};
  const name = nameVolume(pod);
  const mount = { name, readOnly: true, mountPath: serviceAccountDir };
  const equip = (container: Container) => {
    const { volumeMounts = [] } = container;
    const hasOwn = volumeMounts.some(({ mountPath }) => mountPath === serviceAccountDir);
    return hasOwn ? container : { ...container, volumeMounts: [...volumeMounts, mount] };
  };
  const equipped = {
    containers: containers.map(equip),
    ...(initContainers && { initContainers: initContainers.map(equip) }),
  };
  const isUsed = [...equipped.containers, ...(equipped.initContainers ?? [])].some((container) =>
    container.volumeMounts?.includes(mount),
  );
  if (!isUsed) return pod;
  // It is there already if a webhook has added a container since.
  const added = volumes.some((each) => each.name === name) ? [] : [makeVolume(name)];
  return { ...pod, spec: { ...spec, ...equipped, volumes: [...volumes, ...added] } };
}

/** The real name ends at random. Here a request that has to wait for a webhook is carried out again, and must be the same. */
function nameVolume({ metadata: { generateName, name = '' } = {} }: Pod): string {
  return accountVolume + hex(sha256(generateName || name)).slice(0, 5);
}

function makeVolume(name: string): Volume {
  const namespace = { apiVersion: 'v1', fieldPath: 'metadata.namespace' };
  return {
    name,
    projected: {
      defaultMode: 0o644,
      sources: [
        { serviceAccountToken: { path: 'token', expirationSeconds: 3607 } },
        {
          configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] },
        },
        { downwardAPI: { items: [{ path: 'namespace', fieldRef: namespace }] } },
      ],
    },
  };
}
