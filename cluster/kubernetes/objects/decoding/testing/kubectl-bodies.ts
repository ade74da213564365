/** Request bodies captured from kubectl 1.32, in base64, keyed by command line. */
export const kubectlBodies = {
  'create namespace team':
    'azhzAAoPCgJ2MRIJTmFtZXNwYWNlEhwKFAoEdGVhbRIAGgAiACoAMgA4AEIAEgAaAgoAGgAiAA==',
  'create deployment web --image=nginx:1.27 --replicas=3 --port=80':
    'azhzAAoVCgdhcHBzL3YxEgpEZXBsb3ltZW50Er0BCh8KA3dlYhIAGgAiACoAMgA4AEIAWgoKA2FwcBIDd2ViEosBCAMSDAoKCgNhcHASA3dlYhpxChwKABIAGgAiACoAMgA4AEIAWgoKA2FwcBIDd2ViElESMwoFbmdpbngSCm5naW54OjEuMjcqADIKCgAQABhQIgAqAEIAagByAIABAIgBAJABAKIBABoAMgBCAEoAUgBYAGAAaACCAQCKAQCaAQDCAQAiAgoAKAA4ABoMCAAQABgAIAAoADgAGgAiAA==',
  'create deployment one --image=busybox -- sleep 100':
    'azhzAAoVCgdhcHBzL3YxEgpEZXBsb3ltZW50ErwBCh8KA29uZRIAGgAiACoAMgA4AEIAWgoKA2FwcBIDb25lEooBCAESDAoKCgNhcHASA29uZRpwChwKABIAGgAiACoAMgA4AEIAWgoKA2FwcBIDb25lElASMgoHYnVzeWJveBIHYnVzeWJveBoFc2xlZXAaAzEwMCoAQgBqAHIAgAEAiAEAkAEAogEAGgAyAEIASgBSAFgAYABoAIIBAIoBAJoBAMIBACICCgAoADgAGgwIABAAGAAgACgAOAAaACIA',
  'create sa robot': 'azhzAAoUCgJ2MRIOU2VydmljZUFjY291bnQSFwoVCgVyb2JvdBIAGgAiACoAMgA4AEIAGgAiAA==',
  'create cm settings --from-literal=a=1 --from-literal=b=grün':
    'azhzAAoPCgJ2MRIJQ29uZmlnTWFwEi4KGAoIc2V0dGluZ3MSABoAIgAqADIAOABCABIGCgFhEgExEgoKAWISBWdyw7xuGgAiAA==',
  'create secret generic key --from-literal=password=secret':
    'azhzAAoMCgJ2MRIGU2VjcmV0EisKEwoDa2V5EgAaACIAKgAyADgAQgASEgoIcGFzc3dvcmQSBnNlY3JldBoAGgAiAA==',
  'create service clusterip web --tcp=80:8080':
    'azhzAAoNCgJ2MRIHU2VydmljZRJpCh8KA3dlYhIAGgAiACoAMgA4AEIAWgoKA2FwcBIDd2ViEkIKGwoHODAtODA4MBIDVENQGFAiBwgAEJA/GgAoABIKCgNhcHASA3dlYhoAIglDbHVzdGVySVA6AEIAUgBaAGAAaAAaAgoAGgAiAA==',
  'create service nodeport web --tcp=5678:http':
    'azhzAAoNCgJ2MRIHU2VydmljZRJuCh8KA3dlYhIAGgAiACoAMgA4AEIAWgoKA2FwcBIDd2ViEkcKIQoJNTY3OC1odHRwEgNUQ1AYriwiCggBEAAaBGh0dHAoABIKCgNhcHASA3dlYhoAIghOb2RlUG9ydDoAQgBSAFoAYABoABoCCgAaACIA',
  'create role reader --verb=get,list --resource=jobs':
    'azhzAAokChxyYmFjLmF1dGhvcml6YXRpb24uazhzLmlvL3YxEgRSb2xlEjIKFgoGcmVhZGVyEgAaACIAKgAyADgAQgASGAoDZ2V0CgRsaXN0EgViYXRjaBoEam9icxoAIgA=',
  'create rolebinding r --clusterrole=view --user=ann --serviceaccount=default:robot':
    'azhzAAorChxyYmFjLmF1dGhvcml6YXRpb24uazhzLmlvL3YxEgtSb2xlQmluZGluZxKRAQoRCgFyEgAaACIAKgAyADgAQgASKAoEVXNlchIZcmJhYy5hdXRob3JpemF0aW9uLms4cy5pbxoDYW5uIgASIgoOU2VydmljZUFjY291bnQSABoFcm9ib3QiB2RlZmF1bHQaLgoZcmJhYy5hdXRob3JpemF0aW9uLms4cy5pbxILQ2x1c3RlclJvbGUaBHZpZXcaACIA',
  'create quota q --hard=cpu=1,pods=10':
    'azhzAAoTCgJ2MRINUmVzb3VyY2VRdW90YRIxChEKAXESABoAIgAqADIAOABCABIaCgoKA2NwdRIDCgExCgwKBHBvZHMSBAoCMTAaABoAIgA=',
  'create token robot --duration=10m':
    'azhzAAooChhhdXRoZW50aWNhdGlvbi5rOHMuaW8vdjESDFRva2VuUmVxdWVzdBIdChAKABIAGgAiACoAMgA4AEIAEgMg2AQaBAoAEgAaACIA',
  'auth can-i list jobs':
    'azhzAAoyChdhdXRob3JpemF0aW9uLms4cy5pby92MRIXU2VsZlN1YmplY3RBY2Nlc3NSZXZpZXcSQgoQCgASABoAIgAqADIAOABCABIkCiIKB2RlZmF1bHQSBGxpc3QaBWJhdGNoIgAqBGpvYnMyADoAGggIABIAGgAgABoAIgA=',
  'auth whoami':
    'azhzAAotChhhdXRoZW50aWNhdGlvbi5rOHMuaW8vdjESEVNlbGZTdWJqZWN0UmV2aWV3EhoKEAoAEgAaACIAKgAyADgAQgASBgoECgASABoAIgA=',
  'autoscale deployment web --min=2 --max=5 --cpu-percent=80':
    'azhzAAopCg5hdXRvc2NhbGluZy92MRIXSG9yaXpvbnRhbFBvZEF1dG9zY2FsZXISPwoTCgN3ZWISABoAIgAqADIAOABCABIiChoKCkRlcGxveW1lbnQSA3dlYhoHYXBwcy92MRACGAUgUBoEGAAgABoAIgA=',
  'create job one --image=busybox -- date':
    'azhzAAoPCghiYXRjaC92MRIDSm9iEoIBChMKA29uZRIAGgAiACoAMgA4AEIAEmEyXwoQCgASABoAIgAqADIAOABCABJLEigKA29uZRIHYnVzeWJveBoEZGF0ZSoAQgBqAHIAgAEAiAEAkAEAogEAGgVOZXZlcjIAQgBKAFIAWABgAGgAggEAigEAmgEAwgEAGgggACgAMAA6ABoAIgA=',
  'create cronjob nightly --image=busybox --schedule=0 3 * * *':
    'azhzAAoTCghiYXRjaC92MRIHQ3JvbkpvYhKrAQoXCgduaWdodGx5EgAaACIAKgAyADgAQgASjQEKCTAgMyAqICogKhoAKn4KFwoHbmlnaHRseRIAGgAiACoAMgA4AEIAEmMyYQoQCgASABoAIgAqADIAOABCABJNEiYKB25pZ2h0bHkSB2J1c3lib3gqAEIAagByAIABAIgBAJABAKIBABoJT25GYWlsdXJlMgBCAEoAUgBYAGAAaACCAQCKAQCaAQDCAQAaABoAIgA=',
  'create ingress web --rule=example.com/shop*=web:80':
    'azhzAAofChRuZXR3b3JraW5nLms4cy5pby92MRIHSW5ncmVzcxJOChMKA3dlYhIAGgAiACoAMgA4AEIAEjMaMQoLZXhhbXBsZS5jb20SIgogCh4KBS9zaG9wEg0iCwoDd2ViEgQKABBQGgZQcmVmaXgaAgoAGgAiAA==',
  'create pdb web --selector=app=web --min-available=50%':
    'azhzAAogCglwb2xpY3kvdjESE1BvZERpc3J1cHRpb25CdWRnZXQSPAoTCgN3ZWISABoAIgAqADIAOABCABIZCgkIARAAGgM1MCUSDAoKCgNhcHASA3dlYhoKCAAYACAAKAAwABoAIgA=',
} as const;
