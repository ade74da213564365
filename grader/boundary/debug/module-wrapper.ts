/** The prefix of module code that is already wrapped in a function expression. */
export const moduleWrapperPrefix = '(function (exports, require, module) {';
