import { deepEqual, type ResourceStrategy, type VolumeAttributesClass } from 'course/kit';
import { forbiddenValue } from '#apimachinery';
import { qualifiedName } from '../fields/text-formats.ts';
import { invalidIf, requiredIf, validateRequiredString } from '../fields/validators.ts';

/** Upstream: kubernetes pkg/apis/storage/validation/validation.go, ValidateVolumeAttributesClass. */
export const volumeAttributesClassStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { driverName, parameters = {} } = object as Partial<VolumeAttributesClass>;
    const keys = Object.keys(parameters);
    return [
      ...validateRequiredString('driverName', driverName?.toLowerCase(), qualifiedName),
      ...requiredIf(keys.length === 0, 'parameters', 'must contain at least one key/value pair'),
      ...invalidIf(keys.includes(''), 'parameters', '', 'field can not be empty.'),
      ...['driverName', 'parameters']
        .filter((name) => old && !deepEqual(object[name], old[name]))
        .map((name) => forbiddenValue(name, `updates to ${name} are forbidden.`)),
    ];
  },
};
