import { keyOf, type ResourceStrategy, type Service, type Stored } from 'course/kit';
import { readAddressRange } from './address-range.ts';
import { allocate } from './allocate.ts';
import { fillService } from './default-service.ts';
import { checkAllocation } from './validate-allocation.ts';
import { checkService, checkServiceUpdate } from './validate-service.ts';

/** The apiserver gives each Service an address of its own, and keeps it. `services` gives the Services that there are. */
export function serviceStrategy(
  services: () => readonly Stored<Service>[],
  network: string,
): Partial<ResourceStrategy> {
  const range = readAddressRange(network);
  const othersThan = (service: Service) =>
    services().filter((other) => keyOf(other) !== keyOf(service));
  return {
    default: (object) => ({ ...fillService(object as Service) }),
    admit(object, old) {
      const service = object as Service;
      return { ...allocate(service, old as Service | undefined, othersThan(service), range) };
    },
    validate(object, old) {
      const service = object as Service;
      const before = old as Service | undefined;
      const unavailable = checkAllocation(service, before, othersThan(service), range);
      // Of the stored Service all faults are asked for, so that none of them counts as new.
      if (unavailable.length > 0 && object !== old) return unavailable;
      return [...(before ? checkServiceUpdate(service, before) : []), ...checkService(service)];
    },
  };
}
