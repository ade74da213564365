manifest:
  apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  metadata: { name: sample-signing-request }
  spec:
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISU1IQUNBUUF3RGpFTU1Bb0dBMVVFQXd3RFlXNXVNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRApRZ0FFOUkzNUpEN1dJbEhPUzhkQm50aWkrQXRYZ09aNENNUWd3MnFRajcvbkpnR3pzZnEyZG1GS3FWU0ZMakxRCkUyOUZ1ODIwZ0VuczlQZTlucDVuTHQ5NDU2QUFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUNPdDJHQ3dqWlcKT291bFdkenpvUnduWEV5KzJuQ0xGYk9yZHJpc08yM1ZFQUlnQ1N2UU10ZUFwMS9OV1hjcXJNa1hxS1RZd0h3NwpIVjhYamxLamlOOFlyVTg9Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
    signerName: kubernetes.io/kube-apiserver-client
    expirationSeconds: 86400
    usages: [client auth]
ignore: [metadata.managedFields, spec.username, spec.uid, spec.groups, spec.extra]
cases:
  a usage twice: { create: { spec.usages: [client auth, client auth] } }
  no PEM: { create: { spec.request: YQ== } }
  a short domain: { create: { spec.signerName: example/signer } }
  a wrong domain: { create: { spec.signerName: a_b.com/Signer } }
  the signer of old: { create: { spec.signerName: kubernetes.io/legacy-unknown } }
  approved: { update: { status.conditions: [{ type: Approved, status: 'True' }] }, subresource: approval }
  approved and denied: { update: { status.conditions: [{ type: Approved, status: 'True' }, { type: Denied, status: 'True' }] }, subresource: approval }
  not approved: { update: { status.conditions: [{ type: Approved, status: 'False' }] }, subresource: approval }
  approved in the status: { status: { status.conditions: [{ type: Approved, status: 'True' }] } }
  no certificate: { status: { status.certificate: YQ== } }
