// What dist/ has in the place of @grpc/proto-loader and protobufjs. gRPC asks for them only to describe itself to its developers.
export const loadSync = (): object => ({});
