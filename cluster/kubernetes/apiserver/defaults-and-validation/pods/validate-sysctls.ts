import type { FieldError, Sysctl } from 'course/kit';
import { checkText, repeatedValue, requiredValue } from '#apimachinery';
import type { TextFormat } from '../fields/text-formats.ts';

const longest = 253;
const segment = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const pattern = `^(${segment}[\\./])*${segment}$`;

/** `kernel.shm_rmid_forced`: names of parameters of the kernel. */
const sysctlName: TextFormat = (text) =>
  text.length <= longest && new RegExp(pattern).test(text)
    ? []
    : [`must have at most ${longest} characters and match regex ${pattern}`];

/** What is wrong with the parameters that a Pod wants. Settled by kubernetes pkg/apis/core/validation/validation.go, validateSysctls. */
export function checkSysctls(field: string, sysctls: readonly Sysctl[] = []): FieldError[] {
  const names = sysctls.map(({ name }) => name);
  return names.flatMap((name, i) => {
    const at = `${field}[${i}].name`;
    if (!name) return [requiredValue(at)];
    if (names.indexOf(name) < i) return [repeatedValue(at, name)];
    return checkText(at, name, sysctlName);
  });
}
