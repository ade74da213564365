// Replaces commander's types with ones that infer each command's arguments and options.
declare module 'commander' {
  export * from '@commander-js/extra-typings';
}
