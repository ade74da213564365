// The public API for operating system and runtime differences.

export { addTo, groupBy } from './group-by.ts';
export { lazy } from './lazy.ts';
export { quoteWord } from './shell-quote.ts';
export { sleep } from './sleep.ts';
export { sum } from './sum.ts';
export { UsageError } from './usage-error.ts';
export { personalFolder } from './user-directory.ts';
export { clusterFinding, windowsAdvice } from './windows/advice.ts';
export { makeRenamesPatient } from './windows/patient-rename.ts';
export { splitWindowsWords, withEndings, withoutNpmsEditor } from './windows/programs.ts';
export { installWsl, isDeviceName, isWindows, toAddressPath } from './windows/windows.ts';
