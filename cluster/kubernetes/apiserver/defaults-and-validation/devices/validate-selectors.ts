import type { DeviceSelector, FieldError } from 'course/kit';
import { invalidValue } from '#apimachinery';
import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import { maxSelectorCost } from '../../cel/device-evaluator.ts';
import { fields, type Rule, required } from '../fields/rules.ts';
import { forbiddenIf } from '../fields/validators.ts';
import { listOf, maxBytes, maxEmbeddedBytes } from './device-fields.ts';

/** Creates the rule for the selectors of a DeviceClass or a request. */
export function deviceSelectors(
  compiler: ExpressionCompiler,
): Rule<readonly DeviceSelector[] | undefined> {
  const cel = fields<DeviceSelector['cel']>({
    expression: (path, source = '') => validateSelector(compiler, path, source),
  });
  return listOf(fields<DeviceSelector>({ cel: required(cel) }));
}

function validateSelector(
  compiler: ExpressionCompiler,
  path: string,
  source: string,
): FieldError[] {
  const tooLong = maxBytes(maxEmbeddedBytes)(path, source);
  if (tooLong.length > 0) return tooLong;
  const { errors, type, cost = 0 } = compiler.compileDeviceSelector(source);
  if (errors.length > 0)
    return [invalidValue(path, source, `compilation failed: ${errors.join('\n')}`)];
  // An attribute has the type `any`, and may turn out to be a bool.
  if (type === 'bool' || type === 'any')
    return forbiddenIf(cost > maxSelectorCost, path, 'too complex, exceeds cost limit');
  const fullType = type.replace(/\bany\b/g, 'google.protobuf.Any');
  return [invalidValue(path, source, `must evaluate to bool or the unknown type, not ${fullType}`)];
}
