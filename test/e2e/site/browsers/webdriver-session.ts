/** A session of the classic WebDriver protocol, which runs over HTTP. */
export class WebDriverSession {
  #currentWindow: string | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(private readonly url: string) {}

  static async start(driverUrl: string, capabilities: object): Promise<WebDriverSession> {
    const { sessionId } = await request<{ sessionId: string }>('POST', `${driverUrl}/session`, {
      capabilities: { alwaysMatch: capabilities },
    });
    return new WebDriverSession(`${driverUrl}/session/${sessionId}`);
  }

  send<T>(method: string, path: string, body?: object): Promise<T> {
    return request(method, this.url + path, body);
  }

  /** Sends a command to a window. A session has one current window, so commands take turns. */
  sendTo<T>(handle: string, method: string, path: string, body?: object): Promise<T> {
    const result = this.#queue.then(async () => {
      if (this.#currentWindow !== handle) await this.send('POST', '/window', { handle });
      this.#currentWindow = handle;
      return this.send<T>(method, path, body);
    });
    this.#queue = result.catch(() => {});
    return result;
  }
}

async function request<T>(method: string, url: string, body?: object): Promise<T> {
  const response = await fetch(url, { method, body: JSON.stringify(body) });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}
