import {
  type CertificateSigningRequest,
  type FieldError,
  fromBase64,
  parseCertificate,
  type ResourceStrategy,
  utf8,
} from 'course/kit';
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { readSigningRequest } from '../../objects/certificates/signing-request.ts';
import { enums } from '../../objects/openapi/enums.ts';
import { checkVerdicts } from './certificate-verdicts.ts';
import { dnsLabel, dnsSubdomain, type TextFormat } from './fields/text-formats.ts';

/**
 * What is asked for stays as it was asked.
 * Upstream: kubernetes pkg/registry/certificates/certificates/strategy.go, and pkg/apis/certificates/validation/validation.go.
 */
export const certificateRequestStrategy: Partial<ResourceStrategy> = {
  admit: (object, old) => (old ? { ...object, spec: old.spec } : object),
  validate(object, old) {
    const { spec, status = {} } = object as unknown as CertificateSigningRequest;
    const before = (old as unknown as CertificateSigningRequest | undefined)?.status ?? {};
    return [
      ...(old ? [] : checkWishes(spec)),
      ...checkVerdicts(status.conditions, before.conditions),
      ...checkCertificate(status.certificate),
      ...(before.certificate && before.certificate !== status.certificate
        ? [
            forbiddenValue(
              'status.certificate',
              'updates may not modify existing certificate content',
            ),
          ]
        : []),
    ];
  },
};

function checkWishes(spec: Partial<CertificateSigningRequest['spec']> = {}): FieldError[] {
  const { request, usages: wanted = [], signerName = '', expirationSeconds = 600 } = spec;
  return [
    ...checkRequest(request),
    ...(wanted.length > 0 ? [] : [requiredValue('spec.usages')]),
    ...wanted.flatMap((usage, i) => [
      ...validateEnum(`spec.usages[${i}]`, usage, enums['v1.KeyUsage']),
      ...(wanted.indexOf(usage) < i ? [duplicateValue(`spec.usages[${i}]`, usage)] : []),
    ]),
    ...checkSigner(signerName),
    ...(expirationSeconds < 600
      ? [
          invalidValue(
            'spec.expirationSeconds',
            expirationSeconds,
            'may not specify a duration less than 600 seconds (10 minutes)',
          ),
        ]
      : []),
  ];
}

function checkRequest(request = ''): FieldError[] {
  try {
    readSigningRequest(request);
    return [];
  } catch (error) {
    return [invalidValue('spec.request', request || null, (error as Error).message)];
  }
}

function checkCertificate(certificate: string | undefined): FieldError[] {
  const none = 'must contain at least one CERTIFICATE PEM block';
  try {
    if (certificate && !utf8(fromBase64(certificate)).includes('-----BEGIN '))
      throw new Error(none);
    if (certificate) parseCertificate(utf8(fromBase64(certificate)));
    return [];
  } catch (error) {
    return [invalidValue('status.certificate', '<certificate data>', (error as Error).message)];
  }
}

/** The first part between dots that is wrong. */
function labelsOf(format: TextFormat): TextFormat {
  return (text) =>
    text
      .split('.')
      .map((label) =>
        format(label).map((why) => `validating label ${JSON.stringify(label)}: ${why}`),
      )
      .find((problems) => problems.length > 0) ?? [];
}

function checkSigner(name: string): FieldError[] {
  const field = 'spec.signerName';
  if (name === '') return [requiredValue(field)];
  const [domain = '', path, ...more] = name.split('/');
  const form = "must be a fully qualified domain and path of the form 'example.com/signer-name'";
  if (path === undefined || more.length > 0) return [invalidValue(field, name, form)];
  if (name === 'kubernetes.io/legacy-unknown')
    return [invalidValue(field, name, 'the legacy signerName is not allowed via this API version')];
  const dots = 'should be a domain with at least two segments separated by dots';
  return [
    ...validateString(field, domain, labelsOf(dnsLabel)),
    ...validateString(field, path, labelsOf(dnsSubdomain)),
    ...(domain.includes('.') ? [] : [invalidValue(field, domain, dots)]),
  ];
}
