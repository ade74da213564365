import { compareQuantities, type FieldError, type Quantity, quantityMilliValue } from 'course/kit';
import { invalidValue } from '#apimachinery';

/** Amounts of resources by their names. */
export type ResourceList = Readonly<Record<string, Quantity>>;

const divisible =
  /^(cpu|memory|storage|ephemeral-storage|.*\.(cpu|memory|storage|ephemeral-storage))$/;

/** What is wrong with amounts: none is below 0, and there is no half of a device. Settled by ValidateResourceQuantityValue. */
function checkAmounts(field: string, amounts: ResourceList = {}): FieldError[] {
  return Object.entries(amounts).flatMap(([name, amount]) => {
    const at = `${field}[${name}]`;
    if (compareQuantities(amount, '0') < 0)
      return [invalidValue(at, amount, 'must be greater than or equal to 0')];
    const isHalf = !divisible.test(name) && quantityMilliValue(amount) % 1000 !== 0;
    return isHalf ? [invalidValue(at, amount, 'must be an integer')] : [];
  });
}
