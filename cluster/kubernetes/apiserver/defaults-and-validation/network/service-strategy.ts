import { keyOf, type ResourceStrategy, type Service, type Stored } from 'course/kit';
import { parseAddressRange } from './address-range.ts';
import { allocate } from './allocate.ts';
import { defaultService } from './default-service.ts';
import { validateAllocation } from './validate-allocation.ts';
import { validateService, validateServiceUpdate } from './validate-service.ts';

/**
 * Creates the strategy for Services, which allocates each one a unique, stable ClusterIP.
 * `listServices` returns all stored Services.
 */
export function serviceStrategy(
  listServices: () => readonly Stored<Service>[],
  network: string,
): Partial<ResourceStrategy> {
  const range = parseAddressRange(network);
  const othersThan = (service: Service) =>
    listServices().filter((other) => keyOf(other) !== keyOf(service));
  return {
    default: (object) => ({ ...defaultService(object as Service) }),
    admit(object, old) {
      const service = object as Service;
      return { ...allocate(service, old as Service | undefined, othersThan(service), range) };
    },
    validate(object, old) {
      const service = object as Service;
      const oldService = old as Service | undefined;
      const allocationErrors = validateAllocation(service, oldService, othersThan(service), range);
      // When ratcheting validates the stored Service, report all of its errors, so that none of
      // them counts as new.
      if (allocationErrors.length > 0 && object !== old) return allocationErrors;
      return [
        ...(oldService ? validateServiceUpdate(service, oldService) : []),
        ...validateService(service),
      ];
    },
  };
}
