import type { Device } from 'course/kit';

export const driver = 'gpu.example.com';

export const device: Device = {
  name: 'gpu-0',
  attributes: {
    index: { int: 0 },
    shared: { bool: false },
    release: { version: '1.10.0' },
    'gpu.example.com/model': { string: 'A100' },
    'example.com/rack': { string: '' },
  },
  capacity: { memory: { value: '80Gi' } },
};

const own = `device.attributes['${driver}']`;
const unknown = "device.attributes['other.example.com']";
const memory = `device.capacity['${driver}'].memory`;

/**
 * Selectors, each with its result or error for `device`. test/e2e/real-scheduler/ also runs them
 * on the real kube-scheduler.
 */
export const selectorCases: readonly (readonly [expression: string, result: boolean | string])[] = [
  [`device.driver == '${driver}'`, true],
  [`${own}.index == 0 && ${own}['model'].lowerAscii() == 'a100'`, true],
  [`${own}.index == '0'`, false],
  [`${own}.index < 0.5`, true],
  [`${own}.model > 1`, 'no such overload'],
  [`${own}.shared`, false],
  [`${own}.model`, 'CEL result of type string could not be converted to bool'],
  ["device.attributes['example.com'].rack == ''", true],
  [`${own}.rack == ''`, 'no such key: rack'],
  [`${own}.rack == '' || true`, true],
  [`'model' in ${own} && !has(${own}.rack)`, true],
  [`size(${unknown}) == 0 && size(device.attributes) == 2`, true],
  [`${unknown}.model == 'A100'`, 'no such key: model'],
  [`${unknown}.?shared.orValue(true)`, true],
  ["'other.example.com' in device.attributes", false],
  ['has(device.attributes.other)', true],
  ["device.attributes.exists(domain, 'rack' in device.attributes[domain])", true],
  [`${memory} == quantity('81920Mi')`, true],
  [`${memory}.isLessThan(quantity('81G'))`, false],
  [`${memory}.isLessThan(quantity('81GB'))`, 'quantities must match'],
  [`${own}.index.isLessThan(quantity('1'))`, 'no such overload'],
  [`${own}.release.isGreaterThan(semver('1.9.0')) && ${own}.release.minor() == 10`, true],
  [`${own}.release == semver('1.10.0+build')`, true],
  [`${own}.release == '1.10.0'`, 'no such overload'],
  [`${own}.release != '1.10.0'`, true],
  [`'1.10.0' == ${own}.release`, false],
  [`quantity('0') == ${own}.index`, 'no such overload'],
  [`${own}.release.compareTo(semver('1.10.0-rc.1')) == 1`, true],
  [`${own}.release == semver('v1.010', true)`, true],
  [`${own}.release == semver('1.10')`, 'No Major.Minor.Patch elements found'],
  ["semver('1.0.0-rc').isLessThan(semver('1.0.0-rc.1'))", true],
  ["semver('1.0.0-rc.9').isLessThan(semver('1.0.0-rc.10'))", true],
  ["semver('1.0.0-a').isLessThan(semver('1.0.0-9'))", false],
  ["isSemver('v1.0.0') || isSemver('1.0.0-01') || isSemver('1-rc', true)", false],
  [`cel.bind(gpu, ${own}, cel.bind(gpu, gpu.index, gpu == 0))`, true],
  [`cel.bind(unused, ${own}.rack, true)`, true],
];
