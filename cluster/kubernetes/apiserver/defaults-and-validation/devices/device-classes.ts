import type { DeviceClass, DeviceConfiguration, ResourceStrategy } from 'course/kit';
import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import { fields } from '../fields/rules.ts';
import { listOf, opaque } from './device-fields.ts';
import { deviceSelectors } from './validate-selectors.ts';

/** Upstream: kubernetes pkg/apis/resource/validation/validation.go, ValidateDeviceClass. */
export function deviceClassStrategy(compiler: ExpressionCompiler): Partial<ResourceStrategy> {
  const validateSpec = fields<DeviceClass['spec']>({
    selectors: deviceSelectors(compiler),
    config: listOf(fields<DeviceConfiguration>({ opaque })),
  });
  return {
    default: (object) => ({ spec: {}, ...object }),
    validate: (object) => validateSpec('spec', object.spec as DeviceClass['spec']),
  };
}
