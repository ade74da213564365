type FormatTest = (text: string) => boolean;

const matching =
  (pattern: RegExp): FormatTest =>
  (text) =>
    pattern.test(text);
const ipv4: FormatTest = (text) =>
  /^\d+(\.\d+){3}$/.test(text) && text.split('.').every((each) => Number(each) < 256);
const ipv6: FormatTest = (text) => /^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]`);
const date: FormatTest = (text) =>
  /^\d{4}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.startsWith(text) === true;

/**
 * The OpenAPI string formats that are validated.
 * Upstream: kube-openapi pkg/validation/strfmt/default.go.
 */
const formats = new Map<string, FormatTest>(
  Object.entries({
    byte: matching(/^(?:[A-Za-z\d+/]{4})*(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?$/),
    cidr(text: string) {
      const [, address = '', length] = /^([^/]*)\/(\d+)$/.exec(text) ?? [];
      return ipv4(address) ? Number(length) <= 32 : ipv6(address) && Number(length) <= 128;
    },
    date,
    datetime: (text: string) =>
      date(text.slice(0, 10)) &&
      /^t([01]\d|2[0-3])(:[0-5]\d){2}(\.\d+)?(z|[+-]\d\d:\d\d)$/i.test(text.slice(10)),
    duration: matching(
      /^0$|\d\s?([nuµm]?s|[mhdw]|hr|wk|(nano|micro|milli|sec|min|hour|day|week)[a-z]*)(?![a-z])/i,
    ),
    email: matching(/^[^@]+@[^@\s]+$/),
    ipv4,
    ipv6,
    mac: matching(/^[\da-f]{2}([:-][\da-f]{2}){5,19}$|^[\da-f]{4}(\.[\da-f]{4}){2,9}$/i),
    uri: matching(/^(\/|[a-z][a-z\d+.-]*:)/i),
    uuid: matching(/^[\da-f]{8}(-?[\da-f]{4}){3}-?[\da-f]{12}$/i),
  }),
);

/** Returns true if a string has the format. An unknown format accepts any string. */
export function matchesFormat(text: string, format = ''): boolean {
  return formats.get(format.replaceAll('-', ''))?.(text) ?? true;
}
