import type { Message, MessageInit, MessageName } from '../protobuf/message-types.ts';
import type { RequestContext } from '../request-context.ts';

/** A gRPC method with one request and one response. The caller adds the response header. */
export interface Unary<Request extends MessageName, Response extends MessageName> {
  readonly request: Request;
  readonly response: Response;
  handle(request: Message<Request>, context: RequestContext): Promise<MessageInit<Response>>;
}

/** A unary method with its message types erased, for use in tables. */
export interface AnyUnary {
  readonly request: MessageName;
  readonly response: MessageName;
  handle(request: never, context: RequestContext): Promise<object>;
}

/** Defines a unary method from its message types and handler. */
export function unary<Request extends MessageName, Response extends MessageName>(
  request: Request,
  response: Response,
  handle: Unary<Request, Response>['handle'],
): Unary<Request, Response> {
  return { request, response, handle };
}
