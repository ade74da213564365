import {
  type Client,
  controllerOf,
  type FieldError,
  fieldErrorText,
  type ResourceName,
  type Unstructured,
} from 'course/kit';
import { findObject } from '#small-cluster';
import { hasPodSpec } from '../../../objects/find-pod-spec.ts';
import { findTemplate } from './find-template.ts';
import { checkTemplate } from './pod-templates.ts';

/**
 * What is wrong with a new object, without what it has from the template of its owner: a workload from a time with fewer rules still
 * gets its Pods.
 */
export function dropInheritedErrors(
  errors: readonly FieldError[],
  object: Unstructured,
  registries: () => Client,
): readonly FieldError[] {
  const { kind = '', name = '', uid } = controllerOf(object) ?? {};
  const resource = `${kind.toLowerCase()}s` as ResourceName;
  if (errors.length === 0 || !hasPodSpec(resource)) return errors;
  const owner = findObject(registries(), resource, object.metadata?.namespace ?? '', name);
  const found =
    owner && owner.metadata.uid === uid && findTemplate(resource, owner as Unstructured);
  if (!found || checkTemplate(found.template, { moreVolumes: true }).length === 0) return errors;
  const known = new Set(checkTemplate(found.template).map(describe));
  return errors.filter((error) => !known.has(describe(error)));
}

/** The same in a template and in a Pod, to whose lists controllers add. */
function describe(error: FieldError): string {
  return fieldErrorText({
    ...error,
    field: error.field.replace(/^(.*?template|metadata)\.|\[\d+\]/g, ''),
  });
}
