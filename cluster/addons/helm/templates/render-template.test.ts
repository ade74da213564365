import { describe, expect, it } from 'vitest';
import { parseTemplate } from './parse-template.ts';
import { TemplateRenderer } from './render-template.ts';

const dot = {
  Values: {
    name: 'web',
    port: 80,
    on: true,
    off: false,
    empty: '',
    none: null,
    list: ['a', 'b'],
    table: { y: 2, x: 1 },
    deep: { er: { est: 'found' } },
  },
  Api: { Has: (name: string) => name === 'apps/v1' },
};
const render = (template: string) =>
  new TemplateRenderer(parseTemplate('t.yaml', template)).render('t.yaml', dot);

describe('template rendering', () => {
  it.each([
    ['plain { text }', 'plain { text }'],
    ['a {{ .Values.name }} b', 'a web b'],
    ['{{.Values.deep.er.est}}', 'found'],
    ['{{ .Values.port }}/{{ .Values.on }}/{{ .Values.none }}/{{ .Values.nothing }}/', '80/true///'],
    ['{{ .Values.list }} {{ .Values.table }}', '[a b] map[x:1 y:2]'],
    ['a \n {{- 1 -}} \n b', 'a1b'],
    ['a {{/* a note */}} b {{- /* another */ -}} c', 'a  bc'],
    ['{{ -3 }}', '-3'],
    ['{{ "a\\"b\\n" }}{{ `c\\n` }}', 'a"b\nc\\n'],
    ['{{ "{{ x }}" }}', '{{ x }}'],
    ['{{ .Values.name | upper | quote }}', '"WEB"'],
    ['{{ if .Values.on }}1{{ else }}2{{ end }}', '1'],
    ['{{ if .Values.off }}1{{ else if .Values.empty }}2{{ else if .Values.list }}3{{ end }}', '3'],
    ['{{ if not .Values.table }}1{{ end }}', ''],
    ['{{ with .Values.deep }}{{ .er.est }}{{ else }}no{{ end }}', 'found'],
    ['{{ with .Values.empty }}{{ . }}{{ else }}{{ .Values.name }}{{ end }}', 'web'],
    ['{{ range .Values.list }}{{ . }},{{ end }}', 'a,b,'],
    ['{{ range $i, $v := .Values.list }}{{ $i }}{{ $v }}{{ end }}', '0a1b'],
    ['{{ range $k, $v := .Values.table }}{{ $k }}={{ $v }} {{ end }}', 'x=1 y=2 '],
    ['{{ range .Values.nothing }}x{{ else }}none{{ end }}', 'none'],
    ['{{ range .Values.list }}{{ $.Values.name }}{{ end }}', 'webweb'],
    ['{{ $x := 1 }}{{ if true }}{{ $x = 2 }}{{ end }}{{ $x }}', '2'],
    ['{{ $x := 1 }}{{ if true }}{{ $x := 2 }}{{ end }}{{ $x }}', '1'],
    ['{{ with $x := .Values.name }}{{ $x }}{{ end }}', 'web'],
    [
      '{{ define "a" }}<{{ . }}>{{ end }}{{ template "a" 1 }}{{ include "a" 2 | quote }}',
      '<1>"<2>"',
    ],
    ['{{ (index .Values.list 1) }}{{ (.Values.deep).er.est }}', 'bfound'],
    ['{{ .Api.Has "apps/v1" }}{{ .Api.Has "x" }}', 'truefalse'],
    ['{{ and 1 0 (fail "no") }}{{ or "" "x" (fail "no") }}', '0x'],
  ])('renders %j as %j', (template, text) => {
    expect(render(template)).toBe(text);
  });

  it.each([
    ['a\n{{ .Values.a.b }}', 't.yaml, line 2: .Values.a isn\'t set, so it has no field "b"'],
    ['{{ .Values.name.x }}', ".Values.name isn't a map"],
    ['{{ frobnicate 1 }}', 'the course doesn\'t support the function "frobnicate"'],
    ['{{ $x }}', "the variable $x isn't defined"],
    ['{{ $x = 1 }}', "the variable $x isn't defined"],
    ['\n\n{{ if 1 }}', 't.yaml, line 3: this "if" has no "end"'],
    ['{{ end }}', 'this "end" doesn\'t belong to any block'],
    ['{{ if 1 }}{{ else }}{{ else }}{{ end }}', 'this "if" has no "end"'],
    ['{{ }}', 'there is nothing between {{ and }}'],
    ['{{ .Values.name', 'this {{ has no closing }}'],
    ['{{ 1 }\n{{ 2 }}', 't.yaml, line 1: this {{ has no closing }}'],
    ['{{ 1\na: b\n{{ 2 }}', 't.yaml, line 1: this {{ has no closing }}'],
    ['{{ rnage $k, $v := .Values.table }}', 'the course doesn\'t support the function "rnage"'],
    ['{{ "a }}', 'can\'t parse "a }}'],
    ['{{ (1 }}', 'unexpected end of action'],
    ['{{ 1 | }}', 'unexpected end of action'],
    ['{{ 1 ) }}', 'unexpected )'],
    ['{{ block "a" . }}{{ end }}', 'the course doesn\'t support "block"'],
    ['{{ include "a" . }}', 'no template named "a"'],
    [
      '{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}',
      'includes itself endlessly',
    ],
    ['{{ range .Values.name }}{{ end }}', '"range" expects a list, but got web'],
    ['{{ required "name it" .Values.nothing }}', 't.yaml, line 1: name it'],
    ['{{ nindent 4 }}', '"nindent" expects 2 arguments, but got 1'],
    ['{{ 1 2 }}', 'only functions take arguments'],
  ])('rejects %j', (template, problem) => {
    expect(() => render(template)).toThrow(problem);
  });
});

describe('template functions', () => {
  it.each([
    ['default "x" .Values.empty', 'x'],
    ['.Values.name | default "x"', 'web'],
    ['quote .Values.name 1', '"web" "1"'],
    ['squote "a"', "'a'"],
    ['trunc 2 "abc"', 'ab'],
    ['trunc -2 "abc"', 'bc'],
    ['"a-" | trimSuffix "-"', 'a'],
    ['trimPrefix "v" "v1"', '1'],
    ['replace "+" "_" "1+2+3"', '1_2_3'],
    ['contains "b" "abc"', 'true'],
    ['hasKey .Values.table "x"', 'true'],
    ['hasKey .Values.table "constructor"', 'false'],
    ['printf "%s-%d %q %05d %5s|%-3s|%%" "a" 1 "b" 42 "c" "d"', 'a-1 "b" 00042     c|d  |%'],
    ['indent 2 "a\\nb"', '  a\n  b'],
    ['nindent 2 "a\\nb"', '\n  a\n  b'],
    ['toYaml .Values.table', 'x: 1\n"y": 2'],
    ['toYaml .Values.list', '- a\n- b'],
    ['toYaml (dict "a" "yes" "b" "1" "c" (list 1))', 'a: "yes"\nb: "1"\nc:\n- 1'],
    ['toJson .Values.list', '["a","b"]'],
    ['eq 1 2 1', 'true'],
    ['ne "a" "b"', 'true'],
    ['gt 10 9', 'true'],
    ['lt "a" "b"', 'true'],
    ['len .Values.list', '2'],
    ['join "," .Values.list', 'a,b'],
    ['ternary "y" "n" true', 'y'],
    ['b64enc "héllo"', 'aMOpbGxv'],
    ['semverCompare ">=1.19-0, <2" "v1.32.1"', 'true'],
    ['semverCompare "<1.9" "1.10"', 'false'],
    ['sha256sum "a" | trunc 8', 'ca978112'],
    ['add 1 2 | mul 3', '9'],
  ])('%s returns %j', (action, text) => {
    expect(render(`{{ ${action} }}`)).toBe(text);
  });
});
