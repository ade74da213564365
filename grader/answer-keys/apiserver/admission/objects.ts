import {
  type AdmissionPlugin,
  type AdmissionRequest,
  ApiError,
  NoAnswerError,
  type Unstructured,
} from 'course/kit';
import { type Assertion, expect } from 'vitest';
import { changeObject, type ObjectRequest } from '#exercise/apiserver/admission';
import { shown } from '#suite';

type Labels = Readonly<Record<string, string>>;

/**
 * Builds a CREATE request for an object with these labels. It has only the fields that the chain
 * needs, to keep failure messages readable.
 */
export function createRequest(
  labels: Labels = {},
  overrides: Partial<AdmissionRequest> = {},
): ObjectRequest {
  const object = { metadata: { labels: { ...labels } } };
  return { operation: 'CREATE', dryRun: false, object, ...overrides } as ObjectRequest;
}

export function labelsOf({ metadata }: Unstructured): Labels {
  return metadata?.labels ?? {};
}

/** Returns an `expect` for the labels of an object that `changeObject` returned. */
export function expectLabels(object: Unstructured, note: string): Assertion<void, Labels> {
  return expect(labelsOf(object), `${note}. Compared: the labels of the returned object`);
}

/** Returns an `expect` for the calls to the plugins' `change` and `check` methods. */
export function expectCalls({ calls }: FakePlugins, note: string): Assertion<void, string[]> {
  return expect(
    calls,
    `${note}. Compared: the plugins that you called, and the labels each one saw`,
  );
}

/** Returns a call's result. If it rejects the request, the note explains why it shouldn't have. */
export function expectSuccess<T>(call: () => T, note: string): T {
  try {
    return call();
  } catch (cause) {
    if (!(cause instanceof ApiError || cause instanceof NoAnswerError)) throw cause;
    const message = `${note}. The call must succeed, but it threw ${cause.name}.`;
    // A NoAnswerError's stack points at the call to the plugin, which isn't the mistake.
    // Likewise, a refused dry run may be thrown by a correct helper that was called too early.
    const options = cause instanceof ApiError && !/dry run/.test(cause.message) ? { cause } : {};
    throw Object.assign(new Error(message, options), { name: 'AssertionError' });
  }
}

type PluginOverrides = Partial<AdmissionPlugin>;

/**
 * Makes a failure name the plugin in each call to it: `team.change(...)`. A label replaces the
 * plugin's fields in the output, so a plugin with settings such as `failurePolicy` gets none.
 */
function labeled(plugin: AdmissionPlugin): AdmissionPlugin {
  const hasSettings = Object.entries(plugin).some(
    ([key, value]) => key !== 'name' && typeof value !== 'function',
  );
  if (!hasSettings) shown(plugin, plugin.name, changeObject);
  return plugin;
}

/** Creates fake admission plugins and records every call to them. */
export class FakePlugins {
  /** One entry per call, with the plugin's name and the labels that it saw. */
  readonly calls: string[] = [];

  /** Creates a mutating plugin that replaces the object's labels with the result of `next`. */
  mutating(
    name: string,
    next: (labels: Labels) => Labels,
    overrides: PluginOverrides = {},
  ): AdmissionPlugin {
    const { calls } = this;
    return labeled({
      name,
      handles: () => true,
      change({ object = {} }) {
        calls.push(formatCall(name, object));
        const labels = { ...next(labelsOf(object)) };
        return { ...object, metadata: { ...object.metadata, labels } };
      },
      ...overrides,
    });
  }

  /** Creates a mutating plugin that adds a label. */
  adding(label: string, overrides: PluginOverrides = {}): AdmissionPlugin {
    return this.mutating(label, (labels) => ({ ...labels, [label]: 'yes' }), overrides);
  }

  /** Creates a validating plugin that rejects objects with this label. */
  rejecting(label: string, overrides: PluginOverrides = {}): AdmissionPlugin {
    const { calls } = this;
    return labeled({
      name: `no-${label}`,
      handles: () => true,
      check({ object = {} }) {
        calls.push(formatCall(`no-${label}`, object));
        if (label in labelsOf(object)) throw new ApiError({ code: 403, message: `no ${label}` });
      },
      ...overrides,
    });
  }

  /** Creates a plugin whose webhook is down, so every call throws NoAnswerError. */
  unreachable(name: string, overrides: PluginOverrides = {}): AdmissionPlugin {
    const { calls } = this;
    const fail = (): never => {
      calls.push(`\`${name}\` is called`);
      throw new NoAnswerError('connection refused');
    };
    return labeled({ name, handles: () => true, change: fail, check: fail, ...overrides });
  }
}

function formatCall(name: string, object: Unstructured): string {
  const labels = Object.keys(labelsOf(object)).map((key) => `\`${key}\``);
  const noun = labels.length > 1 ? 'labels' : 'label';
  return `\`${name}\` sees ${labels.length > 0 ? `${noun} ${labels.join(', ')}` : 'no labels'}`;
}
