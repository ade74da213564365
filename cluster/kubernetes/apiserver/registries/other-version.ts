import {
  badRequest,
  type KubernetesList,
  type ObjectSelection,
  type ResourceRegistry,
  type Stored,
  type Unstructured,
  type Watch,
} from 'course/kit';
import { parseFieldSelector } from '#apimachinery';
import type { OtherVersion } from '../catalog/served-resource.ts';

/** A registry that speaks a version of its own, whatever the one in which its objects are stored. */
export function speakVersion(
  registry: ResourceRegistry,
  version: Omit<OtherVersion, 'of'>,
): ResourceRegistry {
  const { read, write } = version;
  const show = (object: Stored<Unstructured>) => read(object) as Stored<Unstructured>;
  return {
    get: (...args) => show(registry.get(...args)),
    list: (namespace, options = {}) =>
      showList(registry.list(namespace, renameFields(options, version)), show),
    watch: (namespace, options = {}) =>
      new ReadWatch(registry.watch(namespace, renameFields(options, version)), show),
    create(object) {
      version.check?.(write(object));
      return show(registry.create(write(object)));
    },
    update(object) {
      const { namespace = '', name = '' } = object.metadata ?? {};
      version.check?.(write(object), registry.get(namespace, name));
      return show(registry.update(write(object)));
    },
    updateStatus: (object) => show(registry.updateStatus(write(object))),
    delete: (...args) => {
      const left = registry.delete(...args);
      return left && show(left);
    },
  };
}

/** The same selection with the names of the stored version. Throws ApiError 400. */
export function renameFields<Selection extends ObjectSelection>(
  selection: Selection,
  { fields }: Pick<OtherVersion, 'fields'>,
): Selection {
  const { fieldSelector } = selection;
  if (!fieldSelector || !fields) return selection;
  const terms = parseFieldSelector(fieldSelector).map(({ field, value, equals }) => {
    if (!Object.hasOwn(fields, field)) throw badRequest(`field label not supported: ${field}`);
    return `${fields[field]}${equals ? '=' : '!='}${value.replace(/[\\,=]/g, '\\$&')}`;
  });
  return { ...selection, fieldSelector: terms.join(',') };
}

type Show = (object: Stored<Unstructured>) => Stored<Unstructured>;

function showList(list: KubernetesList<Stored<Unstructured>>, show: Show) {
  const items = list.items.map(show);
  const { apiVersion } = show({ metadata: {} } as Stored<Unstructured>);
  return { ...list, apiVersion, items } as typeof list;
}

class ReadWatch implements Watch<Unstructured> {
  readonly #watch: Watch<Unstructured>;
  readonly #show: Show;

  constructor(watch: Watch<Unstructured>, show: Show) {
    this.#watch = watch;
    this.#show = show;
  }

  drain(): ReturnType<Watch<Unstructured>['drain']> {
    return this.#watch.drain().map((event) => {
      if (event.type === 'ERROR' || event.type === 'BOOKMARK') return event;
      return { ...event, object: this.#show(event.object) };
    });
  }

  ended(): boolean {
    return this.#watch.ended();
  }

  stop(): void {
    this.#watch.stop();
  }
}
