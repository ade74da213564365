import type { EndpointSlice, ResourceStrategy } from 'course/kit';

/** Settled by kubernetes pkg/apis/discovery/v1/defaults.go. A port always has a name: `kubectl describe service` relies on it. */
export const endpointSliceStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { ports, ...slice } = object as Partial<EndpointSlice>;
    const named = ports?.map((port) => ({ name: '', protocol: 'TCP', ...port }));
    return { ...slice, ...(named && { ports: named }) };
  },
};
