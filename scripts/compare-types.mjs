// `node scripts/compare-types.mjs FOLDER`: compares cluster/kubernetes/schema with the generated.proto files below FOLDER.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

const declaration =
  /^ *(?:(repeated) |optional )?(?:map<string, ([\w.]+)>|([\w.]+)) (\w+) = (\d+);/m;
const inJson = /^(Time|MicroTime|Duration|Quantity|IntOrString|ExtraValue|FieldsV1|RawExtension)$/;

const folder = process.argv[2];
if (!folder) {
  console.error('Usage: node scripts/compare-types.mjs FOLDER');
  process.exit(2);
}
const types = await loadTypes();
/** The groups by their first words: `rbac` is `rbac.authorization.k8s.io`. */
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
    entryPoints: ['exercises/apimachinery/schema/type-table.ts'],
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
    const [here, there] = [ours.get(number), theirs.get(number)].map(describeField);
    // The name of an inlined field is nowhere in JSON.
    const same = here.startsWith(' ') ? there.endsWith(here) : there === here;
    return same ? [] : [`${name} ${number}: here ${here}, there ${there}`];
  });
}

/** Names in .proto files differ from those in JSON by their case alone: `aPIGroup`. */
function describeField(field) {
  if (!field) return 'nothing';
  const { name, type, shape, patch, retainKeys, apply } = field;
  const rules = [`patch ${patch.strategy} ${patch.keys}`, `apply ${apply.strategy} ${apply.keys}`];
  return `${name.toLowerCase()} ${shape} ${type} ${rules.join(', ')}${retainKeys ? ', retainKeys' : ''}`;
}

/** The messages by our names of them: the fields by their numbers, and whether server-side apply replaces them as a whole. */
function readMessages(root) {
  const texts = readdirSync(root, { recursive: true })
    .filter((path) => path.endsWith('generated.proto'))
    .map((path) => readFileSync(join(root, path), 'utf8'));
  const found = new Map(texts.flatMap(readFile));
  for (const { fields } of found.values())
    for (const field of fields.values())
      if (field.shape === 'one' && !field.marked && found.get(field.type)?.atomic)
        field.apply.strategy = 'replace';
  return found;
}

function readFile(text) {
  const own = /^package (.*);/m.exec(text)[1];
  const blocks = text.matchAll(/^((?:\/\/[^\n]*\n)*)message (\w+) \{\n(.*?)^\}/gms);
  return [...blocks].map(([, comment, name, body]) => {
    const fields = new Map(body.split(/(?<=;\n)/).flatMap((part) => readField(part, own)));
    return [nameType(`${own}.${name}`), { atomic: /structType=atomic/.test(comment), fields }];
  });
}

function readField(part, own) {
  const [, repeated, entry, single, name, number] = declaration.exec(part) ?? [];
  if (!name) return [];
  const mark = (key) => new RegExp(`// \\+${key}=(.*)`).exec(part)?.[1].trim() ?? '';
  const strategies = mark('patchStrategy').split(',');
  const replaced = repeated ? !strategies.includes('merge') : strategies.includes('replace');
  const marked = mark('structType') || mark('mapType');
  const whole = repeated ? !/map|set/.test(mark('listType')) : marked === 'atomic';
  const keys = [...part.matchAll(/\+listMapKey=(\w+)/g)].map((match) => match[1]);
  const field = {
    ...{ name, type: nameType(entry ?? single, own), marked },
    shape: entry ? 'map' : repeated ? 'list' : 'one',
    patch: { strategy: replaced ? 'replace' : 'merge', keys: mark('patchMergeKey') },
    retainKeys: strategies.includes('retainKeys'),
    apply: { strategy: whole ? 'replace' : 'merge', keys },
  };
  return [[Number(number), field]];
}

/** `k8s.io.api.apps.v1.Deployment` is our `apps/v1.Deployment`. */
function nameType(type, own) {
  if (/^[a-z]\w*$/.test(type)) return type;
  const full = type.includes('.') ? type.replace(/^\./, '') : `${own}.${type}`;
  const [name, version, group] = full.split('.').reverse();
  if (inJson.test(name)) return name;
  return `${group === 'core' ? '' : `${groups.get(group) ?? group}/`}${version}.${name}`;
}
