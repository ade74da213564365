type Test = (text: string) => boolean;

const like =
  (pattern: RegExp): Test =>
  (text) =>
    pattern.test(text);
const ipv4: Test = (text) =>
  /^\d+(\.\d+){3}$/.test(text) && text.split('.').every((each) => Number(each) < 256);
const ipv6: Test = (text) => /^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]`);
const date: Test = (text) =>
  /^\d{4}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.startsWith(text) === true;

/** Upstream: kube-openapi pkg/validation/strfmt/default.go. */
const formats = new Map<string, Test>(
  Object.entries({
    byte: like(/^(?:[A-Za-z\d+/]{4})*(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?$/),
    cidr(text: string) {
      const [, address = '', length] = /^([^/]*)\/(\d+)$/.exec(text) ?? [];
      return ipv4(address) ? Number(length) <= 32 : ipv6(address) && Number(length) <= 128;
    },
    date,
    datetime: (text: string) =>
      date(text.slice(0, 10)) &&
      /^t([01]\d|2[0-3])(:[0-5]\d){2}(\.\d+)?(z|[+-]\d\d:\d\d)$/i.test(text.slice(10)),
    duration: like(
      /^0$|\d\s?([nuµm]?s|[mhdw]|hr|wk|(nano|micro|milli|sec|min|hour|day|week)[a-z]*)(?![a-z])/i,
    ),
    email: like(/^[^@]+@[^@\s]+$/),
    ipv4,
    ipv6,
    mac: like(/^[\da-f]{2}([:-][\da-f]{2}){5,19}$|^[\da-f]{4}(\.[\da-f]{4}){2,9}$/i),
    uri: like(/^(\/|[a-z][a-z\d+.-]*:)/i),
    uuid: like(/^[\da-f]{8}(-?[\da-f]{4}){3}-?[\da-f]{12}$/i),
  }),
);

/** Each text fits a format that is not known here. */
export function fitsFormat(text: string, format = ''): boolean {
  return formats.get(format.replaceAll('-', ''))?.(text) ?? true;
}
