import {
  type AdmissionPlugin,
  type AdmissionRequest,
  ApiError,
  NoAnswerError,
  type Unstructured,
} from 'course/kit';
import type { ObjectRequest } from '#exercise/apiserver/admission';

type Labels = Readonly<Record<string, string>>;

/** A request to create an object with these labels. It has only what a chain needs, so that a learner can read it. */
export function creating(labels: Labels = {}, more: Partial<AdmissionRequest> = {}): ObjectRequest {
  const object = { metadata: { labels: { ...labels } } };
  return { operation: 'CREATE', dryRun: false, object, ...more } as ObjectRequest;
}

export function labelsOf({ metadata }: Unstructured): Labels {
  return metadata?.labels ?? {};
}

/** What a plugin does, besides its name and whether it has a say. */
type Behaviour = Partial<AdmissionPlugin>;

/** Writes down which plugins are asked, and what they see. */
export class Plugins {
  /** `team sees {"a":"1"}`. */
  readonly asked: string[] = [];

  /** Makes other labels of those that it sees. */
  changing(name: string, next: (labels: Labels) => Labels, more: Behaviour = {}): AdmissionPlugin {
    const { asked } = this;
    return {
      name,
      handles: () => true,
      change({ object = {} }) {
        asked.push(tell(name, object));
        const labels = { ...next(labelsOf(object)) };
        return { ...object, metadata: { ...object.metadata, labels } };
      },
      ...more,
    };
  }

  /** Adds a label. */
  adding(label: string, more: Behaviour = {}): AdmissionPlugin {
    return this.changing(label, (labels) => ({ ...labels, [label]: 'yes' }), more);
  }

  /** Refuses objects with this label. */
  refusing(label: string, more: Behaviour = {}): AdmissionPlugin {
    const { asked } = this;
    return {
      name: `no-${label}`,
      handles: () => true,
      check({ object = {} }) {
        asked.push(tell(`no-${label}`, object));
        if (label in labelsOf(object)) throw new ApiError({ code: 403, message: `no ${label}` });
      },
      ...more,
    };
  }

  /** Is down. */
  silent(name: string, more: Behaviour = {}): AdmissionPlugin {
    const { asked } = this;
    const fail = (): never => {
      asked.push(`${name} is called`);
      throw new NoAnswerError('connection refused');
    };
    return { name, handles: () => true, change: fail, check: fail, ...more };
  }
}

function tell(name: string, object: Unstructured): string {
  const labels = Object.keys(labelsOf(object));
  return `${name} sees ${labels.length > 0 ? labels.join(' and ') : 'no labels'}`;
}
