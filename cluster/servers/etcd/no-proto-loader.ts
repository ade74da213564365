// A stub that replaces @grpc/proto-loader and protobufjs in dist/. gRPC only needs them to describe
// itself for debugging.
export const loadSync = (): object => ({});
