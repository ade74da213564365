import { notFound } from 'course/kit';
import type { ApiCall, ObjectView } from '../api-call.ts';
import { certificateRequestViews } from './certificate-requests.ts';
import { updateManagedFields } from './managed-fields.ts';
import { podViews } from './pod-views.ts';
import { createScaleView, workloadScaleView } from './scale.ts';
import { statusView } from './status.ts';

const applyView: ObjectView = {
  show: (object) => object,
  store: ({ registry }, changed) => registry.update(changed),
};

const objectView: ObjectView = {
  show: (object) => object,
  store: (call, changed) => {
    const { namespace, name } = call.info;
    return call.registry.update(
      updateManagedFields(call, call.registry.get(namespace, name), changed),
    );
  },
};

const defaultViews: Readonly<Record<string, ObjectView>> = {
  '': objectView,
  status: statusView,
  scale: workloadScaleView,
  finalize: objectView,
};

/** Preserves a Namespace's `spec.finalizers`, which can only be changed through `finalize`. */
function preserveFinalizers(view: ObjectView): ObjectView {
  return {
    show: view.show,
    store(call, changed) {
      const { spec } = call.registry.get('', call.info.name);
      return view.store(call, { ...changed, spec });
    },
  };
}

/** Views that override the defaults, by resource and subresource. */
const viewOverrides: Readonly<Record<string, Readonly<Record<string, ObjectView>>>> = {
  certificatesigningrequests: certificateRequestViews,
  namespaces: { '': preserveFinalizers(objectView) },
  pods: podViews(objectView, statusView),
};

/** Returns the view for a server-side apply, which updates `managedFields` itself. */
export function findApplyView(call: ApiCall): ObjectView {
  const { info, resource } = call;
  if (info.subresource !== '') return findView(call);
  if (resource.definition) return applyView;
  if (resource.resource === 'namespaces') return preserveFinalizers(applyView);
  return (resource.resource === 'pods' && podViews(applyView, statusView)['']) || applyView;
}

/**
 * Returns the view through which a request reads and writes its object: the whole object or a
 * subresource. Throws ApiError 404.
 */
export function findView({ info, resource }: ApiCall): ObjectView {
  const paths = resource.definition?.subresources?.scale;
  if (paths && info.subresource === 'scale') return createScaleView(paths);
  const resourceViews = {
    ...defaultViews,
    ...(resource.definition ? {} : viewOverrides[resource.resource]),
  };
  const view = Object.hasOwn(resourceViews, info.subresource)
    ? resourceViews[info.subresource]
    : undefined;
  if (view) return view;
  throw notFound(resource, info.name);
}
