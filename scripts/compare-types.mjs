// `node scripts/compare-types.mjs FOLDER`: compares our Kubernetes type table with the upstream
// generated.proto files under FOLDER.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

const fieldPattern =
  /^ *(?:(repeated) |optional )?(?:map<string, ([\w.]+)>|([\w.]+)) (\w+) = (\d+);/m;
const customJsonTypes =
  /^(Time|MicroTime|Duration|Quantity|IntOrString|ExtraValue|FieldsV1|RawExtension)$/;

const folder = process.argv[2];
if (!folder) {
  console.error('Usage: node scripts/compare-types.mjs FOLDER');
  process.exit(2);
}
const types = await loadTypes();
/** API groups by their first label, so `rbac` maps to `rbac.authorization.k8s.io`. */
const groups = new Map(
  [...types.keys()].map((name) => name.split('/')[0]).map((group) => [group.split('.')[0], group]),
);
const messages = readMessages(folder);
const differences = [...types.values()].flatMap((type) => compareType(type));
for (const difference of differences) console.log(difference);
console.log(`${types.size} types compared, ${differences.length} differences`);
process.exitCode = differences.length > 0 ? 1 : 0;

async function loadTypes() {
  const { outputFiles } = await build({
    entryPoints: ['libraries/apimachinery/schema/type-table.ts'],
    bundle: true,
    write: false,
    format: 'esm',
  });
  const code = Buffer.from(outputFiles[0].contents).toString('base64');
  return (await import(`data:text/javascript;base64,${code}`)).getTypeTable();
}

function compareType({ name, fields, onlyJson }) {
  if (onlyJson) return [];
  const theirs = messages.get(name)?.fields;
  if (!theirs) return [`${name}: is in no .proto file`];
  const ours = new Map(fields.filter(({ number }) => number > 0).map((f) => [f.number, f]));
  return [...new Set([...ours.keys(), ...theirs.keys()])].flatMap((number) => {
    const [ourField, theirField] = [ours.get(number), theirs.get(number)].map(describeField);
    // An inlined field has no name in JSON.
    const same = ourField.startsWith(' ') ? theirField.endsWith(ourField) : theirField === ourField;
    return same ? [] : [`${name} ${number}: here ${ourField}, there ${theirField}`];
  });
}

/** Lowercases the name, because .proto and JSON names differ only in case, as in `aPIGroup`. */
function describeField(field) {
  if (!field) return 'nothing';
  const { name, type, shape, patch, retainKeys, apply } = field;
  const rules = [`patch ${patch.strategy} ${patch.keys}`, `apply ${apply.strategy} ${apply.keys}`];
  return `${name.toLowerCase()} ${shape} ${type} ${rules.join(', ')}${retainKeys ? ', retainKeys' : ''}`;
}

/**
 * Returns the protobuf messages by our type names. Each has its fields by number, and whether
 * server-side apply treats it as atomic.
 */
function readMessages(root) {
  const texts = readdirSync(root, { recursive: true })
    .filter((path) => path.endsWith('generated.proto'))
    .map((path) => readFileSync(join(root, path), 'utf8'));
  const messagesByName = new Map(texts.flatMap(parseProtoFile));
  for (const { fields } of messagesByName.values()) {
    for (const field of fields.values()) {
      if (field.shape === 'one' && !field.marked && messagesByName.get(field.type)?.atomic)
        field.apply.strategy = 'replace';
    }
  }
  return messagesByName;
}

function parseProtoFile(text) {
  const protoPackage = /^package (.*);/m.exec(text)[1];
  const blocks = text.matchAll(/^((?:\/\/[^\n]*\n)*)message (\w+) \{\n(.*?)^\}/gms);
  return [...blocks].map(([, comment, name, body]) => {
    const fields = new Map(
      body.split(/(?<=;\n)/).flatMap((part) => parseField(part, protoPackage)),
    );
    return [
      toOurTypeName(`${protoPackage}.${name}`),
      { atomic: /structType=atomic/.test(comment), fields },
    ];
  });
}

/**
 * Parses one field of a message, along with the `// +marker=value` comments above it that define
 * its merge strategies. Returns `[[number, field]]`, or `[]` if the text has no field.
 */
function parseField(part, protoPackage) {
  const [, repeated, entry, single, name, number] = fieldPattern.exec(part) ?? [];
  if (!name) return [];
  const readMarker = (key) => new RegExp(`// \\+${key}=(.*)`).exec(part)?.[1].trim() ?? '';
  const strategies = readMarker('patchStrategy').split(',');
  const replaced = repeated ? !strategies.includes('merge') : strategies.includes('replace');
  const marked = readMarker('structType') || readMarker('mapType');
  const isAtomic = repeated ? !/map|set/.test(readMarker('listType')) : marked === 'atomic';
  const keys = [...part.matchAll(/\+listMapKey=(\w+)/g)].map((match) => match[1]);
  const field = {
    ...{ name, type: toOurTypeName(entry ?? single, protoPackage), marked },
    shape: entry ? 'map' : repeated ? 'list' : 'one',
    patch: { strategy: replaced ? 'replace' : 'merge', keys: readMarker('patchMergeKey') },
    retainKeys: strategies.includes('retainKeys'),
    apply: { strategy: isAtomic ? 'replace' : 'merge', keys },
  };
  return [[Number(number), field]];
}

/**
 * Converts a protobuf type name to ours: `k8s.io.api.apps.v1.Deployment` becomes
 * `apps/v1.Deployment`.
 */
function toOurTypeName(type, protoPackage) {
  if (/^[a-z]\w*$/.test(type)) return type;
  const full = type.includes('.') ? type.replace(/^\./, '') : `${protoPackage}.${type}`;
  const [name, version, group] = full.split('.').reverse();
  if (customJsonTypes.test(name)) return name;
  return `${group === 'core' ? '' : `${groups.get(group) ?? group}/`}${version}.${name}`;
}
