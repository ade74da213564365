# Each rule fails for one value of `ask`, and its message is what an expression gives.
needs:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: expressions.rules.example.com }
    spec:
      group: rules.example.com
      scope: Namespaced
      names: { plural: expressions, kind: Expression }
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    ask: { type: integer }
                    text: { type: string, maxLength: 64 }
                    absent: { type: string, maxLength: 64 }
                    count: { type: integer }
                    ratio: { type: number }
                    port: { x-kubernetes-int-or-string: true }
                    timeout: { type: string, format: duration }
                    since: { type: string, format: date-time }
                    day: { type: string, format: date }
                    data: { type: string, format: byte, maxLength: 64 }
                    a-b: { type: string, maxLength: 64 }
                    namespace: { type: string, maxLength: 64 }
                    inner: { type: object, properties: { name: { type: string, maxLength: 64 }, absent: { type: string, maxLength: 64 } } }
                    labels: { type: object, maxProperties: 8, additionalProperties: { type: string, maxLength: 64 } }
                    numbers: { type: array, maxItems: 8, items: { type: integer } }
                    tags: { type: array, maxItems: 8, x-kubernetes-list-type: set, items: { type: string, maxLength: 64 } }
                    ports:
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [name]
                      items: { type: object, required: [name], properties: { name: { type: string, maxLength: 64 }, number: { type: integer } } }
                  x-kubernetes-validations:
                    - { rule: "self.ask != 1 || [self.?text.orValue('none')].size() == 0", messageExpression: "'%s'.format([self.?text.orValue('none')])" }
                    - { rule: "self.ask != 2 || [self.?absent.orValue('none')].size() == 0", messageExpression: "'%s'.format([self.?absent.orValue('none')])" }
                    - { rule: "self.ask != 3 || [self.?inner.name.orValue('none')].size() == 0", messageExpression: "'%s'.format([self.?inner.name.orValue('none')])" }
                    - { rule: "self.ask != 4 || [self.?inner.?absent.hasValue()].size() == 0", messageExpression: "'%s'.format([self.?inner.?absent.hasValue()])" }
                    - { rule: "self.ask != 5 || [self.labels[?'app'].value()].size() == 0", messageExpression: "'%s'.format([self.labels[?'app'].value()])" }
                    - { rule: "self.ask != 6 || [self.labels[?'other'].or(optional.of('x')).value()].size() == 0", messageExpression: "'%s'.format([self.labels[?'other'].or(optional.of('x')).value()])" }
                    - { rule: "self.ask != 7 || [self.labels.?other.orValue('none')].size() == 0", messageExpression: "'%s'.format([self.labels.?other.orValue('none')])" }
                    - { rule: "self.ask != 8 || [self.numbers[?7].orValue(0)].size() == 0", messageExpression: "'%s'.format([self.numbers[?7].orValue(0)])" }
                    - { rule: "self.ask != 9 || [self.?numbers[0].value()].size() == 0", messageExpression: "'%s'.format([self.?numbers[0].value()])" }
                    - { rule: "self.ask != 10 || [self.?absent.value()].size() == 0", messageExpression: "'%s'.format([self.?absent.value()])" }
                    - { rule: "self.ask != 11 || [self.?text.optMap(t, t.size()).orValue(0)].size() == 0", messageExpression: "'%s'.format([self.?text.optMap(t, t.size()).orValue(0)])" }
                    - { rule: "self.ask != 12 || [self.?absent.optFlatMap(t, optional.of(t)).hasValue()].size() == 0", messageExpression: "'%s'.format([self.?absent.optFlatMap(t, optional.of(t)).hasValue()])" }
                    - { rule: "self.ask != 13 || [optional.ofNonZeroValue('').hasValue()].size() == 0", messageExpression: "'%s'.format([optional.ofNonZeroValue('').hasValue()])" }
                    - { rule: "self.ask != 14 || [optional.of(1) == optional.of(1)].size() == 0", messageExpression: "'%s'.format([optional.of(1) == optional.of(1)])" }
                    - { rule: "self.ask != 15 || [has(self.?inner.name)].size() == 0", messageExpression: "'%s'.format([has(self.?inner.name)])" }
                    - { rule: "self.ask != 16 || [self.numbers.first().value()].size() == 0", messageExpression: "'%s'.format([self.numbers.first().value()])" }
                    - { rule: "self.ask != 17 || [optional.unwrap([optional.of(1), optional.none()])].size() == 0", messageExpression: "'%s'.format([optional.unwrap([optional.of(1), optional.none()])])" }
                    - { rule: "self.ask != 18 || [self.absent].size() == 0", messageExpression: "'%s'.format([self.absent])" }
                    - { rule: "self.ask != 19 || [has(self.absent)].size() == 0", messageExpression: "'%s'.format([has(self.absent)])" }
                    - { rule: "self.ask != 20 || [has(self.labels.app)].size() == 0", messageExpression: "'%s'.format([has(self.labels.app)])" }
                    - { rule: "self.ask != 21 || [self.labels['other']].size() == 0", messageExpression: "'%s'.format([self.labels['other']])" }
                    - { rule: "self.ask != 22 || [self.numbers[3]].size() == 0", messageExpression: "'%s'.format([self.numbers[3]])" }
                    - { rule: "self.ask != 23 || [self.numbers[-1]].size() == 0", messageExpression: "'%s'.format([self.numbers[-1]])" }
                    - { rule: "self.ask != 24 || [self.a__dash__b + self.__namespace__].size() == 0", messageExpression: "'%s'.format([self.a__dash__b + self.__namespace__])" }
                    - { rule: "self.ask != 25 || [self.namespace].size() == 0", messageExpression: "'%s'.format([self.namespace])" }
                    - { rule: "self.ask != 26 || [self.count + 1].size() == 0", messageExpression: "'%s'.format([self.count + 1])" }
                    - { rule: "self.ask != 27 || [self.count < 3.5].size() == 0", messageExpression: "'%s'.format([self.count < 3.5])" }
                    - { rule: "self.ask != 28 || [self.ratio * 2.0].size() == 0", messageExpression: "'%s'.format([self.ratio * 2.0])" }
                    - { rule: "self.ask != 29 || [type(self.ratio) == double].size() == 0", messageExpression: "'%s'.format([type(self.ratio) == double])" }
                    - { rule: "self.ask != 30 || [type(self.port) == string ? self.port : 'number'].size() == 0", messageExpression: "'%s'.format([type(self.port) == string ? self.port : 'number'])" }
                    - { rule: "self.ask != 31 || [self.port > 1].size() == 0", messageExpression: "'%s'.format([self.port > 1])" }
                    - { rule: "self.ask != 32 || [self.timeout > duration('1m')].size() == 0", messageExpression: "'%s'.format([self.timeout > duration('1m')])" }
                    - { rule: "self.ask != 33 || [self.timeout.getSeconds()].size() == 0", messageExpression: "'%s'.format([self.timeout.getSeconds()])" }
                    - { rule: "self.ask != 34 || [self.since + self.timeout].size() == 0", messageExpression: "'%s'.format([self.since + self.timeout])" }
                    - { rule: "self.ask != 35 || [self.since.getFullYear()].size() == 0", messageExpression: "'%s'.format([self.since.getFullYear()])" }
                    - { rule: "self.ask != 36 || [self.since.getDayOfWeek()].size() == 0", messageExpression: "'%s'.format([self.since.getDayOfWeek()])" }
                    - { rule: "self.ask != 37 || [self.since.getDayOfYear()].size() == 0", messageExpression: "'%s'.format([self.since.getDayOfYear()])" }
                    - { rule: "self.ask != 38 || [self.since.getHours('+02:00')].size() == 0", messageExpression: "'%s'.format([self.since.getHours('+02:00')])" }
                    - { rule: "self.ask != 39 || [self.since.getHours('America/New_York')].size() == 0", messageExpression: "'%s'.format([self.since.getHours('America/New_York')])" }
                    - { rule: "self.ask != 40 || [self.since - self.day].size() == 0", messageExpression: "'%s'.format([self.since - self.day])" }
                    - { rule: "self.ask != 41 || [type(self.since) == google.protobuf.Timestamp].size() == 0", messageExpression: "'%s'.format([type(self.since) == google.protobuf.Timestamp])" }
                    - { rule: "self.ask != 42 || [self.data.size()].size() == 0", messageExpression: "'%s'.format([self.data.size()])" }
                    - { rule: "self.ask != 43 || [string(self.data)].size() == 0", messageExpression: "'%s'.format([string(self.data)])" }
                    - { rule: "self.ask != 44 || [self.tags == ['b', 'a']].size() == 0", messageExpression: "'%s'.format([self.tags == ['b', 'a']])" }
                    - { rule: "self.ask != 45 || [self.numbers == [1, 2, 3]].size() == 0", messageExpression: "'%s'.format([self.numbers == [1, 2, 3]])" }
                    - { rule: "self.ask != 46 || [(self.tags + ['a', 'c']).size()].size() == 0", messageExpression: "'%s'.format([(self.tags + ['a', 'c']).size()])" }
                    - { rule: "self.ask != 47 || [(self.ports + self.ports).size()].size() == 0", messageExpression: "'%s'.format([(self.ports + self.ports).size()])" }
                    - { rule: "self.ask != 48 || [self.ports.all(p, self.ports.exists_one(q, q.name == p.name))].size() == 0", messageExpression: "'%s'.format([self.ports.all(p, self.ports.exists_one(q, q.name == p.name))])" }
                    - { rule: "self.ask != 49 || [self.ports.map(p, p.name)].size() == 0", messageExpression: "'%s'.format([self.ports.map(p, p.name)])" }
                    - { rule: "self.ask != 50 || [self.numbers.map(n, n > 1, n * 2)].size() == 0", messageExpression: "'%s'.format([self.numbers.map(n, n > 1, n * 2)])" }
                    - { rule: "self.ask != 51 || [self.numbers.filter(n, n % 2 == 1)].size() == 0", messageExpression: "'%s'.format([self.numbers.filter(n, n % 2 == 1)])" }
                    - { rule: "self.ask != 52 || [self.labels.all(k, k.startsWith('a'))].size() == 0", messageExpression: "'%s'.format([self.labels.all(k, k.startsWith('a'))])" }
                    - { rule: "self.ask != 53 || [self.numbers.exists(n, 6 / (n - 3) < 0)].size() == 0", messageExpression: "'%s'.format([self.numbers.exists(n, 6 / (n - 3) < 0)])" }
                    - { rule: "self.ask != 54 || [self.numbers.all(n, 6 / (n - 3) < 0)].size() == 0", messageExpression: "'%s'.format([self.numbers.all(n, 6 / (n - 3) < 0)])" }
                    - { rule: "self.ask != 55 || [matches(self.text, '^H.*d$')].size() == 0", messageExpression: "'%s'.format([matches(self.text, '^H.*d$')])" }
                    - { rule: "self.ask != 56 || [self.text.matches('(?i)hello')].size() == 0", messageExpression: "'%s'.format([self.text.matches('(?i)hello')])" }
                    - { rule: "self.ask != 57 || [self.text.matches(r'\\w+ \\w+')].size() == 0", messageExpression: "'%s'.format([self.text.matches(r'\\w+ \\w+')])" }
                    - { rule: "self.ask != 58 || [self.text.find('[a-z]+')].size() == 0", messageExpression: "'%s'.format([self.text.find('[a-z]+')])" }
                    - { rule: "self.ask != 59 || [self.text.findAll('o.', 1)].size() == 0", messageExpression: "'%s'.format([self.text.findAll('o.', 1)])" }
                    - { rule: "self.ask != 60 || [self.text.findAll('l+')].size() == 0", messageExpression: "'%s'.format([self.text.findAll('l+')])" }
                    - { rule: "self.ask != 61 || [self.text.charAt(4)].size() == 0", messageExpression: "'%s'.format([self.text.charAt(4)])" }
                    - { rule: "self.ask != 62 || [self.text.charAt(40)].size() == 0", messageExpression: "'%s'.format([self.text.charAt(40)])" }
                    - { rule: "self.ask != 63 || [self.text.indexOf('o', 5)].size() == 0", messageExpression: "'%s'.format([self.text.indexOf('o', 5)])" }
                    - { rule: "self.ask != 64 || [self.text.lastIndexOf('o')].size() == 0", messageExpression: "'%s'.format([self.text.lastIndexOf('o')])" }
                    - { rule: "self.ask != 65 || [self.text.lowerAscii() + self.text.upperAscii()].size() == 0", messageExpression: "'%s'.format([self.text.lowerAscii() + self.text.upperAscii()])" }
                    - { rule: "self.ask != 66 || [self.text.replace('l', 'L', 2)].size() == 0", messageExpression: "'%s'.format([self.text.replace('l', 'L', 2)])" }
                    - { rule: "self.ask != 67 || [self.text.replace('', '-')].size() == 0", messageExpression: "'%s'.format([self.text.replace('', '-')])" }
                    - { rule: "self.ask != 68 || [self.text.split('o', 2)].size() == 0", messageExpression: "'%s'.format([self.text.split('o', 2)])" }
                    - { rule: "self.ask != 69 || [self.text.split('')].size() == 0", messageExpression: "'%s'.format([self.text.split('')])" }
                    - { rule: "self.ask != 70 || [self.text.substring(6)].size() == 0", messageExpression: "'%s'.format([self.text.substring(6)])" }
                    - { rule: "self.ask != 71 || [self.text.substring(4, 2)].size() == 0", messageExpression: "'%s'.format([self.text.substring(4, 2)])" }
                    - { rule: "self.ask != 72 || [self.text.substring(40)].size() == 0", messageExpression: "'%s'.format([self.text.substring(40)])" }
                    - { rule: "self.ask != 73 || [' a '.trim()].size() == 0", messageExpression: "'%s'.format([' a '.trim()])" }
                    - { rule: "self.ask != 74 || [self.tags.join('-')].size() == 0", messageExpression: "'%s'.format([self.tags.join('-')])" }
                    - { rule: "self.ask != 75 || [strings.quote('a\"b')].size() == 0", messageExpression: "'%s'.format([strings.quote('a\"b')])" }
                    - { rule: "self.ask != 76 || ['é😀'.size()].size() == 0", messageExpression: "'%s'.format(['é😀'.size()])" }
                    - { rule: "self.ask != 77 || ['\\x41\\u00e9\\101' + \"\"\"a'b\"\"\"].size() == 0", messageExpression: "'%s'.format(['\\x41\\u00e9\\101' + \"\"\"a'b\"\"\"])" }
                    - { rule: "self.ask != 78 || ['%d %s %.2f %x %b %o %%'.format([1, 'a', 1.5, 255, 5, 8])].size() == 0", messageExpression: "'%s'.format(['%d %s %.2f %x %b %o %%'.format([1, 'a', 1.5, 255, 5, 8])])" }
                    - { rule: "self.ask != 79 || ['%f'.format([1234567.5])].size() == 0", messageExpression: "'%s'.format(['%f'.format([1234567.5])])" }
                    - { rule: "self.ask != 80 || ['%s'.format([[1.5, 2.0]])].size() == 0", messageExpression: "'%s'.format(['%s'.format([[1.5, 2.0]])])" }
                    - { rule: "self.ask != 81 || [self.numbers.isSorted()].size() == 0", messageExpression: "'%s'.format([self.numbers.isSorted()])" }
                    - { rule: "self.ask != 82 || [self.numbers.sum()].size() == 0", messageExpression: "'%s'.format([self.numbers.sum()])" }
                    - { rule: "self.ask != 83 || [[1.5, 2.5].sum()].size() == 0", messageExpression: "'%s'.format([[1.5, 2.5].sum()])" }
                    - { rule: "self.ask != 84 || [[duration('1s'), duration('2s')].sum()].size() == 0", messageExpression: "'%s'.format([[duration('1s'), duration('2s')].sum()])" }
                    - { rule: "self.ask != 85 || [self.numbers.min() + self.numbers.max()].size() == 0", messageExpression: "'%s'.format([self.numbers.min() + self.numbers.max()])" }
                    - { rule: "self.ask != 86 || [self.numbers.filter(n, n > 9).min()].size() == 0", messageExpression: "'%s'.format([self.numbers.filter(n, n > 9).min()])" }
                    - { rule: "self.ask != 87 || [self.numbers.indexOf(2)].size() == 0", messageExpression: "'%s'.format([self.numbers.indexOf(2)])" }
                    - { rule: "self.ask != 88 || [2 in self.numbers && 'app' in self.labels].size() == 0", messageExpression: "'%s'.format([2 in self.numbers && 'app' in self.labels])" }
                    - { rule: "self.ask != 89 || [sets.contains(self.numbers, [1, 2])].size() == 0", messageExpression: "'%s'.format([sets.contains(self.numbers, [1, 2])])" }
                    - { rule: "self.ask != 90 || [sets.equivalent(self.numbers, [1, 2, 3, 3])].size() == 0", messageExpression: "'%s'.format([sets.equivalent(self.numbers, [1, 2, 3, 3])])" }
                    - { rule: "self.ask != 91 || [sets.intersects(self.tags, ['z'])].size() == 0", messageExpression: "'%s'.format([sets.intersects(self.tags, ['z'])])" }
                    - { rule: "self.ask != 92 || [[dyn(1), dyn('a')]].size() == 0", messageExpression: "'%s'.format([[dyn(1), dyn('a')]])" }
                    - { rule: "self.ask != 93 || [9223372036854775807 + self.count].size() == 0", messageExpression: "'%s'.format([9223372036854775807 + self.count])" }
                    - { rule: "self.ask != 94 || [-9223372036854775808].size() == 0", messageExpression: "'%s'.format([-9223372036854775808])" }
                    - { rule: "self.ask != 95 || [1 / (self.count - 3)].size() == 0", messageExpression: "'%s'.format([1 / (self.count - 3)])" }
                    - { rule: "self.ask != 96 || [1 % (self.count - 3)].size() == 0", messageExpression: "'%s'.format([1 % (self.count - 3)])" }
                    - { rule: "self.ask != 97 || [-7 / 2].size() == 0", messageExpression: "'%s'.format([-7 / 2])" }
                    - { rule: "self.ask != 98 || [0x10 + 1].size() == 0", messageExpression: "'%s'.format([0x10 + 1])" }
                    - { rule: "self.ask != 99 || [2u - uint(self.count)].size() == 0", messageExpression: "'%s'.format([2u - uint(self.count)])" }
                    - { rule: "self.ask != 100 || [1 + 2 * 3 - -4].size() == 0", messageExpression: "'%s'.format([1 + 2 * 3 - -4])" }
                    - { rule: "self.ask != 101 || [int('12') + int(2.9)].size() == 0", messageExpression: "'%s'.format([int('12') + int(2.9)])" }
                    - { rule: "self.ask != 102 || [int(self.text)].size() == 0", messageExpression: "'%s'.format([int(self.text)])" }
                    - { rule: "self.ask != 103 || [double('1.5')].size() == 0", messageExpression: "'%s'.format([double('1.5')])" }
                    - { rule: "self.ask != 104 || [bool('true')].size() == 0", messageExpression: "'%s'.format([bool('true')])" }
                    - { rule: "self.ask != 105 || [self.inner == null].size() == 0", messageExpression: "'%s'.format([self.inner == null])" }
                    - { rule: "self.ask != 106 || [self.absent == 'a' || true].size() == 0", messageExpression: "'%s'.format([self.absent == 'a' || true])" }
                    - { rule: "self.ask != 107 || [self.absent == 'a' && true].size() == 0", messageExpression: "'%s'.format([self.absent == 'a' && true])" }
                    - { rule: "self.ask != 108 || [duration('1h30m').getMinutes()].size() == 0", messageExpression: "'%s'.format([duration('1h30m').getMinutes()])" }
                    - { rule: "self.ask != 109 || [duration(self.text)].size() == 0", messageExpression: "'%s'.format([duration(self.text)])" }
                    - { rule: "self.ask != 110 || [string(duration('1.5s'))].size() == 0", messageExpression: "'%s'.format([string(duration('1.5s'))])" }
                    - { rule: "self.ask != 111 || [int(timestamp('2020-01-01T00:00:00+01:00'))].size() == 0", messageExpression: "'%s'.format([int(timestamp('2020-01-01T00:00:00+01:00'))])" }
                    - { rule: "self.ask != 112 || [isURL('/path')].size() == 0", messageExpression: "'%s'.format([isURL('/path')])" }
                    - { rule: "self.ask != 113 || [isURL('example.com')].size() == 0", messageExpression: "'%s'.format([isURL('example.com')])" }
                    - { rule: "self.ask != 114 || [isURL('https://a b/')].size() == 0", messageExpression: "'%s'.format([isURL('https://a b/')])" }
                    - { rule: "self.ask != 115 || [isURL('https://example.com:port')].size() == 0", messageExpression: "'%s'.format([isURL('https://example.com:port')])" }
                    - { rule: "self.ask != 116 || [url('https://example.com:443/').getPort()].size() == 0", messageExpression: "'%s'.format([url('https://example.com:443/').getPort()])" }
                    - { rule: "self.ask != 117 || [url('https://example.com').getPort()].size() == 0", messageExpression: "'%s'.format([url('https://example.com').getPort()])" }
                    - { rule: "self.ask != 118 || [url('https://[::1]:80/a').getHost()].size() == 0", messageExpression: "'%s'.format([url('https://[::1]:80/a').getHost()])" }
                    - { rule: "self.ask != 119 || [url('https://[::1]:80/a').getHostname()].size() == 0", messageExpression: "'%s'.format([url('https://[::1]:80/a').getHostname()])" }
                    - { rule: "self.ask != 120 || [url('https://example.com').getEscapedPath()].size() == 0", messageExpression: "'%s'.format([url('https://example.com').getEscapedPath()])" }
                    - { rule: "self.ask != 121 || [url('https://example.com/a b').getEscapedPath()].size() == 0", messageExpression: "'%s'.format([url('https://example.com/a b').getEscapedPath()])" }
                    - { rule: "self.ask != 122 || [url('/path').getScheme()].size() == 0", messageExpression: "'%s'.format([url('/path').getScheme()])" }
                    - { rule: "self.ask != 123 || [url('https://example.com/?a=1&a=2&b').getQuery()].size() == 0", messageExpression: "'%s'.format([url('https://example.com/?a=1&a=2&b').getQuery()])" }
                    - { rule: "self.ask != 124 || [url('../path').getScheme()].size() == 0", messageExpression: "'%s'.format([url('../path').getScheme()])" }
                    - { rule: "self.ask != 125 || [isIP('10.0.0.1') && isIP('::1') && isIP('1::1.2.3.4')].size() == 0", messageExpression: "'%s'.format([isIP('10.0.0.1') && isIP('::1') && isIP('1::1.2.3.4')])" }
                    - { rule: "self.ask != 126 || [isIP('10.0.0.01') || isIP('10.0.0.256') || isIP('::ffff:1.2.3.4') || isIP('fe80::1%eth0') || isIP('1:2') || isIP('')].size() == 0", messageExpression: "'%s'.format([isIP('10.0.0.01') || isIP('10.0.0.256') || isIP('::ffff:1.2.3.4') || isIP('fe80::1%eth0') || isIP('1:2') || isIP('')])" }
                    - { rule: "self.ask != 127 || [ip('::1').family()].size() == 0", messageExpression: "'%s'.format([ip('::1').family()])" }
                    - { rule: "self.ask != 128 || [ip('127.0.0.2').isLoopback()].size() == 0", messageExpression: "'%s'.format([ip('127.0.0.2').isLoopback()])" }
                    - { rule: "self.ask != 129 || [ip('0.0.0.0').isUnspecified()].size() == 0", messageExpression: "'%s'.format([ip('0.0.0.0').isUnspecified()])" }
                    - { rule: "self.ask != 130 || [ip('169.254.1.1').isLinkLocalUnicast()].size() == 0", messageExpression: "'%s'.format([ip('169.254.1.1').isLinkLocalUnicast()])" }
                    - { rule: "self.ask != 131 || [ip('ff02::1').isLinkLocalMulticast()].size() == 0", messageExpression: "'%s'.format([ip('ff02::1').isLinkLocalMulticast()])" }
                    - { rule: "self.ask != 132 || [ip('192.168.0.1').isGlobalUnicast() && !ip('255.255.255.255').isGlobalUnicast()].size() == 0", messageExpression: "'%s'.format([ip('192.168.0.1').isGlobalUnicast() && !ip('255.255.255.255').isGlobalUnicast()])" }
                    - { rule: "self.ask != 133 || [ip.isCanonical('2001:DB8::1')].size() == 0", messageExpression: "'%s'.format([ip.isCanonical('2001:DB8::1')])" }
                    - { rule: "self.ask != 134 || [string(ip('2001:db8:0:0:0:0:0:1'))].size() == 0", messageExpression: "'%s'.format([string(ip('2001:db8:0:0:0:0:0:1'))])" }
                    - { rule: "self.ask != 135 || [ip('nothing').family()].size() == 0", messageExpression: "'%s'.format([ip('nothing').family()])" }
                    - { rule: "self.ask != 136 || [ip('10.0.0.1') == ip('10.0.0.1')].size() == 0", messageExpression: "'%s'.format([ip('10.0.0.1') == ip('10.0.0.1')])" }
                    - { rule: "self.ask != 137 || [isCIDR('10.0.0.1/8') && !isCIDR('10.0.0.0/33') && !isCIDR('10.0.0.0')].size() == 0", messageExpression: "'%s'.format([isCIDR('10.0.0.1/8') && !isCIDR('10.0.0.0/33') && !isCIDR('10.0.0.0')])" }
                    - { rule: "self.ask != 138 || [cidr('10.0.0.0/8').containsIP('10.1.2.3')].size() == 0", messageExpression: "'%s'.format([cidr('10.0.0.0/8').containsIP('10.1.2.3')])" }
                    - { rule: "self.ask != 139 || [cidr('10.0.0.0/8').containsIP(ip('::1'))].size() == 0", messageExpression: "'%s'.format([cidr('10.0.0.0/8').containsIP(ip('::1'))])" }
                    - { rule: "self.ask != 140 || [cidr('10.0.0.0/16').containsCIDR('10.0.0.0/8')].size() == 0", messageExpression: "'%s'.format([cidr('10.0.0.0/16').containsCIDR('10.0.0.0/8')])" }
                    - { rule: "self.ask != 141 || [string(cidr('10.1.2.3/8').masked())].size() == 0", messageExpression: "'%s'.format([string(cidr('10.1.2.3/8').masked())])" }
                    - { rule: "self.ask != 142 || [cidr('10.1.2.3/8') == cidr('10.1.2.3/8').masked()].size() == 0", messageExpression: "'%s'.format([cidr('10.1.2.3/8') == cidr('10.1.2.3/8').masked()])" }
                    - { rule: "self.ask != 143 || [string(cidr('::1/128').ip())].size() == 0", messageExpression: "'%s'.format([string(cidr('::1/128').ip())])" }
                    - { rule: "self.ask != 144 || [cidr('::/64').prefixLength()].size() == 0", messageExpression: "'%s'.format([cidr('::/64').prefixLength()])" }
                    - { rule: "self.ask != 145 || [format.dns1123Label().validate('web').hasValue()].size() == 0", messageExpression: "'%s'.format([format.dns1123Label().validate('web').hasValue()])" }
                    - { rule: "self.ask != 146 || [format.dns1123Label().validate('Web').value()].size() == 0", messageExpression: "'%s'.format([format.dns1123Label().validate('Web').value()])" }
                    - { rule: "self.ask != 147 || [format.dns1123LabelPrefix().validate('web-').hasValue()].size() == 0", messageExpression: "'%s'.format([format.dns1123LabelPrefix().validate('web-').hasValue()])" }
                    - { rule: "self.ask != 148 || [format.dns1035Label().validate('1a').hasValue()].size() == 0", messageExpression: "'%s'.format([format.dns1035Label().validate('1a').hasValue()])" }
                    - { rule: "self.ask != 149 || [format.qualifiedName().validate('a.b/c').hasValue()].size() == 0", messageExpression: "'%s'.format([format.qualifiedName().validate('a.b/c').hasValue()])" }
                    - { rule: "self.ask != 150 || [format.labelValue().validate('a b').hasValue()].size() == 0", messageExpression: "'%s'.format([format.labelValue().validate('a b').hasValue()])" }
                    - { rule: "self.ask != 151 || [format.named('dns1123Subdomain').value().validate('a.b').hasValue()].size() == 0", messageExpression: "'%s'.format([format.named('dns1123Subdomain').value().validate('a.b').hasValue()])" }
                    - { rule: "self.ask != 152 || [format.named('nothing').hasValue()].size() == 0", messageExpression: "'%s'.format([format.named('nothing').hasValue()])" }
                    - { rule: "self.ask != 153 || [format.uri().validate('a').value()].size() == 0", messageExpression: "'%s'.format([format.uri().validate('a').value()])" }
                    - { rule: "self.ask != 154 || [format.uuid().validate('a').value()].size() == 0", messageExpression: "'%s'.format([format.uuid().validate('a').value()])" }
                    - { rule: "self.ask != 155 || [format.byte().validate('a').value()].size() == 0", messageExpression: "'%s'.format([format.byte().validate('a').value()])" }
                    - { rule: "self.ask != 156 || [format.date().validate('2021-02-30').value()].size() == 0", messageExpression: "'%s'.format([format.date().validate('2021-02-30').value()])" }
                    - { rule: "self.ask != 157 || [format.datetime().validate('2021-02-01').value()].size() == 0", messageExpression: "'%s'.format([format.datetime().validate('2021-02-01').value()])" }
                    - { rule: "self.ask != 158 || [quantity('1Gi').isGreaterThan(quantity('1G'))].size() == 0", messageExpression: "'%s'.format([quantity('1Gi').isGreaterThan(quantity('1G'))])" }
                    - { rule: "self.ask != 159 || [quantity('1000m') == quantity('1')].size() == 0", messageExpression: "'%s'.format([quantity('1000m') == quantity('1')])" }
                    - { rule: "self.ask != 160 || [quantity('50k').add(20).sub(quantity('1k')).asInteger()].size() == 0", messageExpression: "'%s'.format([quantity('50k').add(20).sub(quantity('1k')).asInteger()])" }
                    - { rule: "self.ask != 161 || [quantity('500m').asInteger()].size() == 0", messageExpression: "'%s'.format([quantity('500m').asInteger()])" }
                    - { rule: "self.ask != 162 || [quantity('500m').asApproximateFloat()].size() == 0", messageExpression: "'%s'.format([quantity('500m').asApproximateFloat()])" }
                    - { rule: "self.ask != 163 || [sign(quantity('-1'))].size() == 0", messageExpression: "'%s'.format([sign(quantity('-1'))])" }
                    - { rule: "self.ask != 164 || [isQuantity('1GB')].size() == 0", messageExpression: "'%s'.format([isQuantity('1GB')])" }
                    - { rule: "self.ask != 165 || [[?self.?absent, ?self.?text].size()].size() == 0", messageExpression: "'%s'.format([[?self.?absent, ?self.?text].size()])" }
                    - { rule: "self.ask != 166 || [{?'a': self.?absent, ?'b': self.?text}.size()].size() == 0", messageExpression: "'%s'.format([{?'a': self.?absent, ?'b': self.?text}.size()])" }
                    - { rule: "self.ask != 167 || [[string(1e6), string(0.5), string(100000.0)]].size() == 0", messageExpression: "'%s'.format([[string(1e6), string(0.5), string(100000.0)]])" }
manifest:
  apiVersion: rules.example.com/v1
  kind: Expression
  metadata: { name: sample }
  spec:
    ask: 0
    text: "Hello world"
    count: 3
    ratio: 2
    port: http
    timeout: "90s"
    since: "2024-03-01T10:00:00Z"
    day: "2024-02-01"
    data: "aGk="
    a-b: "x"
    namespace: "y"
    inner: { name: "n" }
    labels: { app: web }
    numbers: [3, 1, 2]
    tags: ["a", "b"]
    ports: [{ name: "a", number: 1 }, { name: "b" }]
vary: []
cases:
  "self.?text.orValue('none')": { create: { spec.ask: 1 } }
  "self.?absent.orValue('none')": { create: { spec.ask: 2 } }
  "self.?inner.name.orValue('none')": { create: { spec.ask: 3 } }
  "self.?inner.?absent.hasValue()": { create: { spec.ask: 4 } }
  "self.labels[?'app'].value()": { create: { spec.ask: 5 } }
  "self.labels[?'other'].or(optional.of('x')).value()": { create: { spec.ask: 6 } }
  "self.labels.?other.orValue('none')": { create: { spec.ask: 7 } }
  "self.numbers[?7].orValue(0)": { create: { spec.ask: 8 } }
  "self.?numbers[0].value()": { create: { spec.ask: 9 } }
  "self.?absent.value()": { create: { spec.ask: 10 } }
  "self.?text.optMap(t, t.size()).orValue(0)": { create: { spec.ask: 11 } }
  "self.?absent.optFlatMap(t, optional.of(t)).hasValue()": { create: { spec.ask: 12 } }
  "optional.ofNonZeroValue('').hasValue()": { create: { spec.ask: 13 } }
  "optional.of(1) == optional.of(1)": { create: { spec.ask: 14 } }
  "has(self.?inner.name)": { create: { spec.ask: 15 } }
  "self.numbers.first().value()": { create: { spec.ask: 16 } }
  "optional.unwrap([optional.of(1), optional.none()])": { create: { spec.ask: 17 } }
  self.absent: { create: { spec.ask: 18 } }
  "has(self.absent)": { create: { spec.ask: 19 } }
  "has(self.labels.app)": { create: { spec.ask: 20 } }
  "self.labels['other']": { create: { spec.ask: 21 } }
  "self.numbers[3]": { create: { spec.ask: 22 } }
  "self.numbers[-1]": { create: { spec.ask: 23 } }
  "self.a__dash__b + self.__namespace__": { create: { spec.ask: 24 } }
  self.namespace: { create: { spec.ask: 25 } }
  "self.count + 1": { create: { spec.ask: 26 } }
  "self.count < 3.5": { create: { spec.ask: 27 } }
  "self.ratio * 2.0": { create: { spec.ask: 28 } }
  "type(self.ratio) == double": { create: { spec.ask: 29 } }
  "type(self.port) == string ? self.port : 'number'": { create: { spec.ask: 30 } }
  "self.port > 1": { create: { spec.ask: 31 } }
  "self.timeout > duration('1m')": { create: { spec.ask: 32 } }
  "self.timeout.getSeconds()": { create: { spec.ask: 33 } }
  "self.since + self.timeout": { create: { spec.ask: 34 } }
  "self.since.getFullYear()": { create: { spec.ask: 35 } }
  "self.since.getDayOfWeek()": { create: { spec.ask: 36 } }
  "self.since.getDayOfYear()": { create: { spec.ask: 37 } }
  "self.since.getHours('+02:00')": { create: { spec.ask: 38 } }
  "self.since.getHours('America/New_York')": { create: { spec.ask: 39 } }
  "self.since - self.day": { create: { spec.ask: 40 } }
  "type(self.since) == google.protobuf.Timestamp": { create: { spec.ask: 41 } }
  "self.data.size()": { create: { spec.ask: 42 } }
  "string(self.data)": { create: { spec.ask: 43 } }
  "self.tags == ['b', 'a']": { create: { spec.ask: 44 } }
  "self.numbers == [1, 2, 3]": { create: { spec.ask: 45 } }
  "(self.tags + ['a', 'c']).size()": { create: { spec.ask: 46 } }
  "(self.ports + self.ports).size()": { create: { spec.ask: 47 } }
  "self.ports.all(p, self.ports.exists_one(q, q.name == p.name))": { create: { spec.ask: 48 } }
  "self.ports.map(p, p.name)": { create: { spec.ask: 49 } }
  "self.numbers.map(n, n > 1, n * 2)": { create: { spec.ask: 50 } }
  "self.numbers.filter(n, n % 2 == 1)": { create: { spec.ask: 51 } }
  "self.labels.all(k, k.startsWith('a'))": { create: { spec.ask: 52 } }
  "self.numbers.exists(n, 6 / (n - 3) < 0)": { create: { spec.ask: 53 } }
  "self.numbers.all(n, 6 / (n - 3) < 0)": { create: { spec.ask: 54 } }
  "matches(self.text, '^H.*d$')": { create: { spec.ask: 55 } }
  "self.text.matches('(?i)hello')": { create: { spec.ask: 56 } }
  "self.text.matches(r'\\w+ \\w+')": { create: { spec.ask: 57 } }
  "self.text.find('[a-z]+')": { create: { spec.ask: 58 } }
  "self.text.findAll('o.', 1)": { create: { spec.ask: 59 } }
  "self.text.findAll('l+')": { create: { spec.ask: 60 } }
  "self.text.charAt(4)": { create: { spec.ask: 61 } }
  "self.text.charAt(40)": { create: { spec.ask: 62 } }
  "self.text.indexOf('o', 5)": { create: { spec.ask: 63 } }
  "self.text.lastIndexOf('o')": { create: { spec.ask: 64 } }
  "self.text.lowerAscii() + self.text.upperAscii()": { create: { spec.ask: 65 } }
  "self.text.replace('l', 'L', 2)": { create: { spec.ask: 66 } }
  "self.text.replace('', '-')": { create: { spec.ask: 67 } }
  "self.text.split('o', 2)": { create: { spec.ask: 68 } }
  "self.text.split('')": { create: { spec.ask: 69 } }
  "self.text.substring(6)": { create: { spec.ask: 70 } }
  "self.text.substring(4, 2)": { create: { spec.ask: 71 } }
  "self.text.substring(40)": { create: { spec.ask: 72 } }
  "' a '.trim()": { create: { spec.ask: 73 } }
  "self.tags.join('-')": { create: { spec.ask: 74 } }
  "strings.quote('a\"b')": { create: { spec.ask: 75 } }
  "'é😀'.size()": { create: { spec.ask: 76 } }
  "'\\x41\\u00e9\\101' + \"\"\"a'b\"\"\"": { create: { spec.ask: 77 } }
  "'%d %s %.2f %x %b %o %%'.format([1, 'a', 1.5, 255, 5, 8])": { create: { spec.ask: 78 } }
  "'%f'.format([1234567.5])": { create: { spec.ask: 79 } }
  "'%s'.format([[1.5, 2.0]])": { create: { spec.ask: 80 } }
  "self.numbers.isSorted()": { create: { spec.ask: 81 } }
  "self.numbers.sum()": { create: { spec.ask: 82 } }
  "[1.5, 2.5].sum()": { create: { spec.ask: 83 } }
  "[duration('1s'), duration('2s')].sum()": { create: { spec.ask: 84 } }
  "self.numbers.min() + self.numbers.max()": { create: { spec.ask: 85 } }
  "self.numbers.filter(n, n > 9).min()": { create: { spec.ask: 86 } }
  "self.numbers.indexOf(2)": { create: { spec.ask: 87 } }
  "2 in self.numbers && 'app' in self.labels": { create: { spec.ask: 88 } }
  "sets.contains(self.numbers, [1, 2])": { create: { spec.ask: 89 } }
  "sets.equivalent(self.numbers, [1, 2, 3, 3])": { create: { spec.ask: 90 } }
  "sets.intersects(self.tags, ['z'])": { create: { spec.ask: 91 } }
  "[dyn(1), dyn('a')]": { create: { spec.ask: 92 } }
  "9223372036854775807 + self.count": { create: { spec.ask: 93 } }
  "-9223372036854775808": { create: { spec.ask: 94 } }
  "1 / (self.count - 3)": { create: { spec.ask: 95 } }
  "1 % (self.count - 3)": { create: { spec.ask: 96 } }
  "-7 / 2": { create: { spec.ask: 97 } }
  "0x10 + 1": { create: { spec.ask: 98 } }
  "2u - uint(self.count)": { create: { spec.ask: 99 } }
  "1 + 2 * 3 - -4": { create: { spec.ask: 100 } }
  "int('12') + int(2.9)": { create: { spec.ask: 101 } }
  "int(self.text)": { create: { spec.ask: 102 } }
  "double('1.5')": { create: { spec.ask: 103 } }
  "bool('true')": { create: { spec.ask: 104 } }
  "self.inner == null": { create: { spec.ask: 105 } }
  "self.absent == 'a' || true": { create: { spec.ask: 106 } }
  "self.absent == 'a' && true": { create: { spec.ask: 107 } }
  "duration('1h30m').getMinutes()": { create: { spec.ask: 108 } }
  "duration(self.text)": { create: { spec.ask: 109 } }
  "string(duration('1.5s'))": { create: { spec.ask: 110 } }
  "int(timestamp('2020-01-01T00:00:00+01:00'))": { create: { spec.ask: 111 } }
  "isURL('/path')": { create: { spec.ask: 112 } }
  "isURL('example.com')": { create: { spec.ask: 113 } }
  "isURL('https://a b/')": { create: { spec.ask: 114 } }
  "isURL('https://example.com:port')": { create: { spec.ask: 115 } }
  "url('https://example.com:443/').getPort()": { create: { spec.ask: 116 } }
  "url('https://example.com').getPort()": { create: { spec.ask: 117 } }
  "url('https://[::1]:80/a').getHost()": { create: { spec.ask: 118 } }
  "url('https://[::1]:80/a').getHostname()": { create: { spec.ask: 119 } }
  "url('https://example.com').getEscapedPath()": { create: { spec.ask: 120 } }
  "url('https://example.com/a b').getEscapedPath()": { create: { spec.ask: 121 } }
  "url('/path').getScheme()": { create: { spec.ask: 122 } }
  "url('https://example.com/?a=1&a=2&b').getQuery()": { create: { spec.ask: 123 } }
  "url('../path').getScheme()": { create: { spec.ask: 124 } }
  "isIP('10.0.0.1') && isIP('::1') && isIP('1::1.2.3.4')": { create: { spec.ask: 125 } }
  "isIP('10.0.0.01') || isIP('10.0.0.256') || isIP('::ffff:1.2.3.4') || isIP('fe80::1%eth0') || isIP('1:2') || isIP('')": { create: { spec.ask: 126 } }
  "ip('::1').family()": { create: { spec.ask: 127 } }
  "ip('127.0.0.2').isLoopback()": { create: { spec.ask: 128 } }
  "ip('0.0.0.0').isUnspecified()": { create: { spec.ask: 129 } }
  "ip('169.254.1.1').isLinkLocalUnicast()": { create: { spec.ask: 130 } }
  "ip('ff02::1').isLinkLocalMulticast()": { create: { spec.ask: 131 } }
  "ip('192.168.0.1').isGlobalUnicast() && !ip('255.255.255.255').isGlobalUnicast()": { create: { spec.ask: 132 } }
  "ip.isCanonical('2001:DB8::1')": { create: { spec.ask: 133 } }
  "string(ip('2001:db8:0:0:0:0:0:1'))": { create: { spec.ask: 134 } }
  "ip('nothing').family()": { create: { spec.ask: 135 } }
  "ip('10.0.0.1') == ip('10.0.0.1')": { create: { spec.ask: 136 } }
  "isCIDR('10.0.0.1/8') && !isCIDR('10.0.0.0/33') && !isCIDR('10.0.0.0')": { create: { spec.ask: 137 } }
  "cidr('10.0.0.0/8').containsIP('10.1.2.3')": { create: { spec.ask: 138 } }
  "cidr('10.0.0.0/8').containsIP(ip('::1'))": { create: { spec.ask: 139 } }
  "cidr('10.0.0.0/16').containsCIDR('10.0.0.0/8')": { create: { spec.ask: 140 } }
  "string(cidr('10.1.2.3/8').masked())": { create: { spec.ask: 141 } }
  "cidr('10.1.2.3/8') == cidr('10.1.2.3/8').masked()": { create: { spec.ask: 142 } }
  "string(cidr('::1/128').ip())": { create: { spec.ask: 143 } }
  "cidr('::/64').prefixLength()": { create: { spec.ask: 144 } }
  "format.dns1123Label().validate('web').hasValue()": { create: { spec.ask: 145 } }
  "format.dns1123Label().validate('Web').value()": { create: { spec.ask: 146 } }
  "format.dns1123LabelPrefix().validate('web-').hasValue()": { create: { spec.ask: 147 } }
  "format.dns1035Label().validate('1a').hasValue()": { create: { spec.ask: 148 } }
  "format.qualifiedName().validate('a.b/c').hasValue()": { create: { spec.ask: 149 } }
  "format.labelValue().validate('a b').hasValue()": { create: { spec.ask: 150 } }
  "format.named('dns1123Subdomain').value().validate('a.b').hasValue()": { create: { spec.ask: 151 } }
  "format.named('nothing').hasValue()": { create: { spec.ask: 152 } }
  "format.uri().validate('a').value()": { create: { spec.ask: 153 } }
  "format.uuid().validate('a').value()": { create: { spec.ask: 154 } }
  "format.byte().validate('a').value()": { create: { spec.ask: 155 } }
  "format.date().validate('2021-02-30').value()": { create: { spec.ask: 156 } }
  "format.datetime().validate('2021-02-01').value()": { create: { spec.ask: 157 } }
  "quantity('1Gi').isGreaterThan(quantity('1G'))": { create: { spec.ask: 158 } }
  "quantity('1000m') == quantity('1')": { create: { spec.ask: 159 } }
  "quantity('50k').add(20).sub(quantity('1k')).asInteger()": { create: { spec.ask: 160 } }
  "quantity('500m').asInteger()": { create: { spec.ask: 161 } }
  "quantity('500m').asApproximateFloat()": { create: { spec.ask: 162 } }
  "sign(quantity('-1'))": { create: { spec.ask: 163 } }
  "isQuantity('1GB')": { create: { spec.ask: 164 } }
  "[?self.?absent, ?self.?text].size()": { create: { spec.ask: 165 } }
  "{?'a': self.?absent, ?'b': self.?text}.size()": { create: { spec.ask: 166 } }
  "[string(1e6), string(0.5), string(100000.0)]": { create: { spec.ask: 167 } }
