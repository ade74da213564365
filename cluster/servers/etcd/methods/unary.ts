import type { Draft, Message, MessageName } from '../protobuf/message-types.ts';
import type { Question } from '../question.ts';

/** A method with one request and one response. The response gets its head elsewhere. */
export interface Unary<Request extends MessageName, Response extends MessageName> {
  readonly request: Request;
  readonly response: Response;
  answer(request: Message<Request>, question: Question): Promise<Draft<Response>>;
}

/** Any of them, for lists. */
export interface AnyUnary {
  readonly request: MessageName;
  readonly response: MessageName;
  answer(request: never, question: Question): Promise<object>;
}

/** Says what a method takes, gives and does. */
export function unary<Request extends MessageName, Response extends MessageName>(
  request: Request,
  response: Response,
  answer: Unary<Request, Response>['answer'],
): Unary<Request, Response> {
  return { request, response, answer };
}
