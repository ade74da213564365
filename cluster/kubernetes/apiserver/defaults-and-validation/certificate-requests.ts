import {
  type CertificateSigningRequest,
  type FieldError,
  fromBase64,
  parseCertificate,
  type ResourceStrategy,
  utf8,
} from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import { readSigningRequest } from '../../objects/certificates/signing-request.ts';
import { enums } from '../../objects/openapi/enums.ts';
import { validateCsrConditions } from './certificate-conditions.ts';
import { dnsLabel, dnsSubdomain, type TextFormat } from './fields/text-formats.ts';
import { duplicateIf, forbiddenIf, invalidIf, requiredIf } from './fields/validators.ts';

/**
 * The strategy for CertificateSigningRequests. Updates can't change the spec.
 * Upstream: kubernetes pkg/registry/certificates/certificates/strategy.go, and
 * pkg/apis/certificates/validation/validation.go.
 */
export const certificateRequestStrategy: Partial<ResourceStrategy> = {
  admit: (object, old) => (old ? { ...object, spec: old.spec } : object),
  validate(object, old) {
    const { spec, status = {} } = object as unknown as CertificateSigningRequest;
    const oldStatus = (old as unknown as CertificateSigningRequest | undefined)?.status ?? {};
    return [
      ...(old ? [] : validateSpec(spec)),
      ...validateCsrConditions(status.conditions, oldStatus.conditions),
      ...validateCertificate(status.certificate),
      ...forbiddenIf(
        oldStatus.certificate && oldStatus.certificate !== status.certificate,
        'status.certificate',
        'updates may not modify existing certificate content',
      ),
    ];
  },
};

function validateSpec(spec: Partial<CertificateSigningRequest['spec']> = {}): FieldError[] {
  const { request, usages = [], signerName = '', expirationSeconds = 600 } = spec;
  return [
    ...validateRequest(request),
    ...requiredIf(usages.length === 0, 'spec.usages'),
    ...usages.flatMap((usage, i) => [
      ...validateEnum(`spec.usages[${i}]`, usage, enums['v1.KeyUsage']),
      ...duplicateIf(usages.indexOf(usage) < i, `spec.usages[${i}]`, usage),
    ]),
    ...validateSignerName(signerName),
    ...invalidIf(
      expirationSeconds < 600,
      'spec.expirationSeconds',
      expirationSeconds,
      'may not specify a duration less than 600 seconds (10 minutes)',
    ),
  ];
}

function validateRequest(request = ''): FieldError[] {
  try {
    readSigningRequest(request);
    return [];
  } catch (error) {
    return [invalidValue('spec.request', request || null, (error as Error).message)];
  }
}

function validateCertificate(certificate: string | undefined): FieldError[] {
  const noPemMessage = 'must contain at least one CERTIFICATE PEM block';
  try {
    if (certificate && !utf8(fromBase64(certificate)).includes('-----BEGIN '))
      throw new Error(noPemMessage);
    if (certificate) parseCertificate(utf8(fromBase64(certificate)));
    return [];
  } catch (error) {
    return [invalidValue('status.certificate', '<certificate data>', (error as Error).message)];
  }
}

/** Applies a format to each dot-separated label, and reports the first label that's invalid. */
function perLabel(format: TextFormat): TextFormat {
  return (text) =>
    text
      .split('.')
      .map((label) =>
        format(label).map((message) => `validating label ${JSON.stringify(label)}: ${message}`),
      )
      .find((problems) => problems.length > 0) ?? [];
}

function validateSignerName(name: string): FieldError[] {
  const path = 'spec.signerName';
  if (name === '') return [requiredValue(path)];
  const [domain = '', signerPath, ...extraSegments] = name.split('/');
  const formMessage =
    "must be a fully qualified domain and path of the form 'example.com/signer-name'";
  if (signerPath === undefined || extraSegments.length > 0)
    return [invalidValue(path, name, formMessage)];
  if (name === 'kubernetes.io/legacy-unknown')
    return [invalidValue(path, name, 'the legacy signerName is not allowed via this API version')];
  const segmentsMessage = 'should be a domain with at least two segments separated by dots';
  return [
    ...validateString(path, domain, perLabel(dnsLabel)),
    ...validateString(path, signerPath, perLabel(dnsSubdomain)),
    ...invalidIf(!domain.includes('.'), path, domain, segmentsMessage),
  ];
}
